/** Marks the comments that Conclave writes into Moodle's worksheet, and recognizes them when they come back unedited. */
import { hashText } from '../../lib/rollingHash';

const POINTS = /^Points: ([\d.]+) of ([\d.]+)\.(?: |$)/;
const MARK = / ?\[Conclave (\w+)\]$/;

/** Leaves out what Moodle and spreadsheets change on the way: entities, quotes and spaces. */
const normalize = (text: string): string =>
  text.normalize().replace(/&(?:amp;)*(?:(?:lt|gt|quot|nbsp|#0?39);)?|[<>"'\s]/g, '');

const computeChecksum = (text: string): string => hashText(normalize(text)).toString(36);

/** The mark is a checksum, so that a comment to which a lecturer has added something counts as theirs. */
export const markComment = (text: string): string => `${text} [Conclave ${computeChecksum(text)}]`;

/** How each sentence of the unmarked comments of version 0.6 begins. Rewording today's feedback does not change this list. */
const FORMER_OPENINGS = [
  /^(?:Not answered|(?:Answered|Graded as) .+); the correct answer is /,
  /^The (?:lecturer (?:set|changed) the points|lecturer's mark counts as) /,
  /^The (?:student saw a different version|submission has (?:no question|another student's ID))/,
  /^(?:Correct, but for another student's ID|Not attempted|The run is too long to grade)\.$/,
  /^The (?:goal was (?:not reached after|reached with) \d|actions (?:change the|are not valid))/,
  /^(?:(?:Move|Action) \d+ \(\w+\) is (?:forbidden|impossible)|This task allows only )/,
  /^(?:Expected:|Observed:|The agreement then lasts for|This run was shrunk) /,
  /^(?:The unchanged starter earns no points|A program earns points only if)/,
];
/** The passages that can be any text: a test's diagnosis, and a quoted option. */
const FORMER_FREE_TEXT =
  /^.*?(?=Expected: )|Observed: .*(?=This run was shrunk )|(?<= [A-H]) \(.*?\)(?=[;.](?: |$))/g;

function isFormerFeedback(feedback: string): boolean {
  const sentences = feedback
    .split(/“[^”]*”: /)
    .flatMap((reason) => reason.replace(FORMER_FREE_TEXT, '').split(/(?<=\.)\s+/))
    .map((sentence) => sentence.trim());
  return sentences.every(
    (one) => one === '' || (one.endsWith('.') && FORMER_OPENINGS.some((start) => start.test(one))),
  );
}

/**
 * Returns the share of the points that the comment states, or null if a person wrote or edited the comment.
 * `known` has the sentences of the student's feedback today, such as the lecturer's note.
 */
export function readOwnComment(comment: string, known: readonly string[]): number | null {
  const [start, points, max] = POINTS.exec(comment) ?? [];
  if (start === undefined) return null;
  const [, checksum] = MARK.exec(comment) ?? [];
  const isOwn =
    checksum === undefined
      ? isFormerFeedback(
          known.reduce((rest, one) => rest.replace(one, ''), comment.slice(start.length)),
        )
      : checksum === computeChecksum(comment.replace(MARK, ''));
  return isOwn ? Number(points) / (Number(max) || 1) : null;
}
