/** What a new scene is called: as its scenario, or as what has just happened in a run that somebody changed. */
import i18next from 'i18next';
import { say } from '../../../narration/words';
import { LABEL_POINTS_MAX } from '../../../scenario/limits';
import type { RunView } from '../../../session/types';
import type { App } from '../../state/context/app';
import { moments } from '../../../scene/leader-bar/moments';
import { translator } from '../../lib/story';

/** What the story came to last, as a title: its sentence without the full stop; empty: nothing yet. */
function happened(run: RunView): string {
  const last = moments(run).findLast(({ event }) => event <= run.playhead.event);
  if (last === undefined) return '';
  const text = say(last.phrase, translator(i18next, run.algorithm)).replace(/\.$/, '');
  return [...text].length <= LABEL_POINTS_MAX ? text : '';
}

/** `taken`: titles that other scenes have. */
export function titleFor({ session, algorithms }: App, taken: readonly string[]): string {
  const { scenario, commands } = session;
  const isChanged = commands.some(({ origin }) => origin === 'hand');
  const runs = algorithms.find(({ id }) => id === scenario.algorithm)?.name ?? '';
  const name = scenario.name ?? runs;
  const all = isChanged ? [happened(session), name] : [name, happened(session)];
  return all.find((title) => title !== '' && !taken.includes(title)) ?? name;
}
