/**
 * Names a new scene after its scenario, or after the latest key event if the user has modified the
 * run.
 */
import i18next from 'i18next';
import { say } from '../../../narration/words';
import { LABEL_POINTS_MAX } from '../../../scenario/limits';
import type { RunView } from '../../../session/types';
import type { App } from '../../state/context/app';
import { moments } from '../../../scene/leader-bar/moments';
import { translator } from '../../lib/story';

/**
 * Returns the latest key event's caption without its period. Empty if there is none or it is too
 * long.
 */
function happened(run: RunView): string {
  const last = moments(run).findLast(({ event }) => event <= run.playhead.event);
  if (last === undefined) return '';
  const text = say(last.phrase, translator(i18next, run.algorithm)).replace(/\.$/, '');
  return [...text].length <= LABEL_POINTS_MAX ? text : '';
}

/** `taken` lists the titles of the other scenes. */
export function titleFor({ session, algorithms }: App, taken: readonly string[]): string {
  const { scenario, commands } = session;
  const isChanged = commands.some(({ origin }) => origin === 'hand');
  const runs = algorithms.find(({ id }) => id === scenario.algorithm)?.name ?? '';
  const name = scenario.name ?? runs;
  const all = isChanged ? [happened(session), name] : [name, happened(session)];
  return all.find((title) => title !== '' && !taken.includes(title)) ?? name;
}
