/** Marks the comments that Conclave writes for Moodle, and recognizes them when they come back unedited. */
import { hashText } from '../../lib/rollingHash';

const POINTS = /^Points: ([\d.]+) of ([\d.]+)\.(?: |$)/;
const MARK = / ?\[Conclave (\w+)\]$/;

/** Leaves out what Moodle and spreadsheets change on the way: entities, quotes and spaces. */
const normalize = (text: string): string =>
  text.normalize().replace(/&(?:amp;)*(?:(?:lt|gt|quot|nbsp|#0?39);)?|[<>"'\s]/g, '');

const computeChecksum = (text: string): string => hashText(normalize(text)).toString(36);

/** The mark is a checksum, so that a comment to which a lecturer has added something counts as theirs. */
export const markComment = (text: string): string => `${text} [Conclave ${computeChecksum(text)}]`;

/** A number, an option's letter or a list of nodes. The nodes of a list are named alike, which tells it from `21, sorry`. */
const ANSWER = `(?:none|an option that has since been changed or removed|${[
  String.raw`[A-Za-z_-]*\d[\w.+-]*`,
  '[A-Za-z]',
  '(?!none,)[A-Za-z_-]{2,}',
]
  .map((name) => `${name}(?:, ${name})*(?:,? ?…)?`)
  .join('|')})`;

/** The sentences of the unmarked comments of version 0.6. Rewording today's feedback does not change this list. */
const FORMER_SENTENCES = [
  `(?:Not answered|(?:Answered|Graded as) ${ANSWER}); the correct answer is ${ANSWER}`,
  String.raw`The lecturer(?: set the points to| changed the points from [\d.]+ to|'s mark counts as) [\d.]+`,
  'The student saw a different version of this question',
  'The submission has no question with this title',
  "The submission has another student's ID, and no correct answer to this question",
  "Correct, but for another student's ID|Not attempted|The run is too long to grade",
  String.raw`The goal was (?:not reached after \d+ actions?|reached with \d+ actions?, but the limit is \d+)`,
  'The actions (?:change the scenario itself|are not valid here)',
  String.raw`(?:Move|Action) \d+ \(\w+\) is (?:forbidden|impossible, because [\w' -]+)`,
  String.raw`This task allows only \w+(?:(?:, \w+)* or \w+|(?:, \w+){7}, among others)?`,
  '(?:Expected|Observed): .*',
  String.raw`The agreement then lasts for \d+ ms(?:, or longer in a program with longer timeouts)?`,
  String.raw`This run was shrunk (?:(?: and )?(?:from \d+ (?:nodes|faults and repairs) to \d+|by removing all faults))+, and still fails in the same way`,
  'The unchanged starter earns no points',
  'A program earns points only if it passes at least one test that requires a leader',
].map((sentence) => new RegExp(`^(?:${sentence})\\.$`));
/** The passages that can be any text: a test's diagnosis, and a quoted option, which may be cut off. */
const FORMER_FREE_TEXT =
  /^.*?(?=Expected: )|Observed: .*(?=This run was shrunk )|(?<= [A-H]) \((?:(?:[^()]|\([^()]*\))*|[^)]*…)\)(?=[;.](?: |$))/g;

const splitSentences = (text: string): string[] =>
  text.split(/(?<=\.)\s+/).flatMap((sentence) => sentence.trim() || []);

/** `known` has the student's feedback today, such as the lecturer's note. */
export function isFormerFeedback(feedback: string, known: readonly string[]): boolean {
  // These sentences have no fixed end, so only today's wording shows that one was extended.
  const stems = known
    .flatMap(splitSentences)
    .flatMap((one) => /^((?:Expected|Observed): .*)\.$/.exec(one)?.[1] ?? []);
  const isExtended = (one: string): boolean =>
    stems.some((stem) => one.startsWith(stem)) && !stems.includes(one.slice(0, -1));
  return known
    .reduce((rest, one) => rest.replace(one, ''), feedback)
    .split(/“[^”]*”: /)
    .flatMap((reason) => splitSentences(reason.replace(FORMER_FREE_TEXT, '')))
    .every((one) => !isExtended(one) && FORMER_SENTENCES.some((former) => former.test(one)));
}

/** Returns the share of the maximum that the comment states, or null if a person wrote or edited the comment. */
export function readOwnComment(
  comment: string,
  known: readonly string[],
): { readonly share: number; readonly max: number } | null {
  const [start, points, max] = POINTS.exec(comment) ?? [];
  if (start === undefined) return null;
  const [, checksum] = MARK.exec(comment) ?? [];
  const isOwn =
    checksum === undefined
      ? isFormerFeedback(comment.slice(start.length), known)
      : checksum === computeChecksum(comment.replace(MARK, ''));
  return isOwn ? { share: Number(points) / (Number(max) || 1), max: Number(max) } : null;
}
