/** Writes a question bank as Moodle XML, with one category for the variants of each question. */
import { CDATA } from 'domhandler';
import { strToU8 } from 'fflate';
import { toBase64 } from '../../lib/base64url';
import { SvgNode, appendSvgNode as add, createTextNode } from '../svgTree';
import { formatDecimal } from './examText';
import type { ExamAnswer } from './examTypes';
import type { QuestionBank, QuizVariant } from './questionBank';
import {
  listCorrectOptions,
  renderParagraphs,
  renderQuestion,
  renderXmlDocument,
} from './quizContent';

/** Moodle's smallest grade for an option is 5%. */
export const MAX_MOODLE_CORRECT_OPTIONS = 20;

const QUESTION_TYPES: { readonly [type in ExamAnswer['type']]: string } = {
  choice: 'multichoice',
  node: 'multichoice',
  nodes: 'multichoice',
  number: 'numerical',
  written: 'essay',
};

/**
 * Splits 100% among the correct options. The importer rejects grades that are not in Moodle's list,
 * which has 1/1 to 1/10 and 1/20, so 11 to 20 options get a mix of the last two.
 */
export function getMoodleGrade(index: number, count: number): string {
  if (count <= 10) return String(Number((100 / count).toFixed(5)));
  return index < MAX_MOODLE_CORRECT_OPTIONS - count ? '10' : '5';
}

/** Moodle strips anything in a name that looks like a tag. */
const formatName = (name: string): string => name.replaceAll('<', '‹').replaceAll('>', '›');

/**
 * Uses CDATA, because Moodle's parser drops a space between two entities. The text is serialized
 * HTML or a formatted name, so it cannot contain `]]>`.
 */
function addText(parent: SvgNode, text: string): void {
  add(parent, 'text').appendChild(new CDATA([createTextNode(text)]));
}

function addHtml(parent: SvgNode, tag: string, html: string): SvgNode {
  const element = add(parent, tag, { format: 'html' });
  addText(element, html);
  return element;
}

function addAnswers(question: SvgNode, answer: ExamAnswer): void {
  if (answer.type === 'written') {
    add(question, 'responseformat', {}, 'editor');
  } else if (answer.type === 'number') {
    const element = add(question, 'answer', { fraction: 100 });
    add(element, 'text', {}, formatDecimal(answer.value));
    add(element, 'tolerance', {}, formatDecimal(answer.tolerance));
  } else {
    const isSingle = answer.type !== 'nodes';
    add(question, 'single', {}, String(isSingle));
    add(question, 'shuffleanswers', {}, 'false');
    add(question, 'answernumbering', {}, answer.type === 'choice' ? 'ABCD' : 'none');
    const correct = listCorrectOptions(answer.options);
    for (const option of answer.options) {
      const element = addHtml(question, 'answer', renderParagraphs(option.text));
      // Without a penalty, selecting every node would earn full marks.
      const wrong = isSingle ? '0' : '-100';
      const index = correct.indexOf(option);
      element.setAttribute('fraction', index < 0 ? wrong : getMoodleGrade(index, correct.length));
      addHtml(element, 'feedback', renderParagraphs(option.explanation));
    }
  }
}

function addQuestion(quiz: SvgNode, variant: QuizVariant): void {
  const { part, name } = variant;
  const question = add(quiz, 'question', { type: QUESTION_TYPES[part.answer.type] });
  addText(add(question, 'name'), formatName(name));
  const { html, images } = renderQuestion(variant, '@@PLUGINFILE@@');
  const text = addHtml(question, 'questiontext', html);
  for (const { name: file, svg } of images)
    add(text, 'file', { name: file, path: '/', encoding: 'base64' }, toBase64(strToU8(svg)));
  addHtml(question, 'generalfeedback', renderParagraphs(part.explanation));
  add(question, 'defaultgrade', {}, formatDecimal(part.points));
  addAnswers(question, part.answer);
  quiz.appendChild(createTextNode('\n'));
}

export function renderMoodleXml({ title, questions }: QuestionBank): string {
  const quiz = new SvgNode('quiz');
  for (const { name, variants } of questions) {
    // A slash in a name is doubled. The spaces, which Moodle trims, keep it apart from a separator.
    const path = [title, name].map((one) => formatName(one).replaceAll('/', '//')).join(' / ');
    const category = add(add(quiz, 'question', { type: 'category' }), 'category');
    addText(category, `$course$/top/ ${path}`);
    for (const variant of variants) addQuestion(quiz, variant);
  }
  return renderXmlDocument(quiz);
}
