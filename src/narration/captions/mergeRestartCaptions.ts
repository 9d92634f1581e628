/** A restart is two events, the command and the node's first step, but a reader should see it once. */

const ONE_RESTART = /^(.+ restarts)( with an empty disk)?\.$/;
const SEVERAL_RESTARTS = /^(?:[A-Z]\w+ )?[\w-]+(?:(?:,| and| …) [\w-]+)+(?: others)? restart\.$/;

/** `rest` is what follows "restarts" in the step's caption. */
function addEmptyDisk(start: string, rest: string): string {
  const sentence = `${start} with an empty disk`;
  if (rest.startsWith('.')) return sentence + rest;
  return `${sentence}. It ${rest.startsWith(' and ') ? rest.slice(5) : `starts${rest}`}`;
}

/**
 * Takes the captions of one instant, and drops a command's caption if the step's repeats it.
 * Those that may be a user's own text are left alone.
 */
export function mergeRestartCaptions(
  texts: readonly string[],
  isUserText: (index: number) => boolean = () => false,
): readonly string[] {
  const captions = texts.map((text, at) => (isUserText(at) ? '' : text));
  const merged = [...texts];
  const repeated = new Set<number>();
  for (const [at, caption] of captions.entries()) {
    const [, start, emptyDisk] = ONE_RESTART.exec(caption) ?? [];
    if (start === undefined && !SEVERAL_RESTARTS.test(caption)) continue;
    const step = captions.findIndex(
      (one, index) => index > at && (start ? one.startsWith(start) : one.includes(' restarts')),
    );
    const text = captions[step];
    if (text === undefined) continue;
    repeated.add(at);
    if (start && emptyDisk && !text.includes(emptyDisk))
      merged[step] = addEmptyDisk(start, text.slice(start.length));
  }
  return merged.filter((_, at) => !repeated.has(at));
}
