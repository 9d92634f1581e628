/** The HTML and the image files of a question, which are the same for every LMS. */
import { render } from 'dom-serializer';
import { hashText } from '../../lib/rollingHash';
import type { SvgDrawing } from '../svgDocument';
import { FALLBACK_FONTS } from '../svgDocument';
import { SvgNode, appendSvgNode as add, serializeSvg } from '../svgTree';
import { PAPER } from '../solution/drawFigure';
import { addLessonText, formatCorrectAnswer, getAnswerInstruction } from './examText';
import type { ExamOption, ExamPart } from './examTypes';
import type { QuizVariant } from './questionBank';

/** The number of CSS pixels per drawing unit. */
const IMAGE_SCALE = 1.4;

export interface QuizImage {
  readonly name: string;
  readonly svg: string;
}

/** An identifier that is valid in XML and in file names, and stays the same across exports. */
export const createQuizId = (text: string): string =>
  `conclave_${hashText(text).toString(16).padStart(8, '0')}`;

/** Embeds no font, which would be ten times the size of the figure. */
function renderImage({ shape, width, height }: SvgDrawing): string {
  const svg = new SvgNode('svg', {
    xmlns: 'http://www.w3.org/2000/svg',
    width: Math.round(width * IMAGE_SCALE),
    height: Math.round(height * IMAGE_SCALE),
    viewBox: `0 0 ${width} ${height}`,
    'font-family': FALLBACK_FONTS,
  });
  add(svg, 'rect', { width, height, fill: PAPER });
  svg.appendChild(shape.cloneNode(true));
  return serializeSvg(svg);
}

/** XML mode, because HTML mode leaves `<` and `>` in attributes, where Canvas takes them for tags. */
const renderHtml = ({ children }: SvgNode): string =>
  render(children, { xmlMode: true, encodeEntities: 'utf8' });

/** Renders each text that is not empty as a paragraph. */
export function renderParagraphs(...texts: readonly string[]): string {
  const root = new SvgNode('div');
  for (const text of texts) if (text !== '') addLessonText(root, 'p', text);
  return renderHtml(root);
}

/** Returns a question that stands alone, with the rules, givens and figures of its run. */
export function renderQuestion(
  { id, problem, part }: QuizVariant,
  imageFolder: string,
): { readonly html: string; readonly images: readonly QuizImage[] } {
  const images: QuizImage[] = [];
  const figures = new SvgNode('div');
  for (const [index, { drawing, caption }] of problem.figures.entries()) {
    const name = `${id}_${index + 1}.svg`;
    images.push({ name, svg: renderImage(drawing) });
    add(add(figures, 'p'), 'img', {
      src: `${imageFolder}/${name}`,
      alt: drawing.text,
      style: 'max-width: 100%; height: auto',
    });
    if (caption !== '') add(figures, 'p', {}, caption);
  }
  const { card } = problem;
  const html = [
    card === null ? '' : renderParagraphs(`**${card.title}**`, ...card.rules),
    renderParagraphs(problem.introduction, problem.givens.join(' ')),
    renderHtml(figures),
    renderParagraphs(part.introduction, part.text, getAnswerInstruction(part.answer)),
  ].join('');
  return { html, images };
}

/** Moodle does not need this, because it shows the correct answer itself. */
export const renderGeneralFeedback = ({ answer, explanation }: ExamPart): string =>
  renderParagraphs(
    answer.type === 'written' ? '' : `Correct answer: ${formatCorrectAnswer(answer)}`,
    explanation,
  );

export const listCorrectOptions = (options: readonly ExamOption[]): readonly ExamOption[] =>
  options.filter(({ isCorrect }) => isCorrect);

export const renderXmlDocument = (root: SvgNode): string =>
  `<?xml version="1.0" encoding="UTF-8"?>\n${serializeSvg(root)}\n`;
