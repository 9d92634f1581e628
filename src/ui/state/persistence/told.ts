/**
 * Notifications shown after opening a run: whether it matches the shared run, and any warnings
 * about its file.
 */
import i18next from 'i18next';
import { otherVersions } from '../../../scenario/versions';
import { findVersionWarning } from '../../../scenario/versionWarning';
import type { Loaded } from '../../../scenario/load';
import type { Problem } from '../../../scenario/types';
import type { Session } from '../../../session/types';
import { OTHER_VERSION, notify } from '../stores/noticeStore';
import { openedTexts } from '../../../i18n/en/opened';
import { addPageTexts } from '../../../i18n/words';

addPageTexts(openedTexts);

/** Further warnings are only counted. */
const NOTES_MAX = 3;

/** Shows the warnings for a document that opened successfully. */
export function tellNotes(notes: readonly Problem[], tone: 'watch' | 'alert' = 'watch'): void {
  if (notes.length === 0) return;
  const lines = notes
    .slice(0, NOTES_MAX)
    .map(({ path, problem, hint }) => `${path === '' ? '' : `${path}: `}${problem} ${hint}`);
  const count = notes.length - lines.length;
  if (count > 0) lines.push(i18next.t('opened.more', { count }));
  notify({ key: 'notice.doubt', values: { doubt: lines.join(' ') }, tone, way: null });
}

/**
 * Reports whether the run matches the trace hash in its link. A different version may explain a
 * mismatch. With the same version, the link was edited or the browser computes different results.
 */
function tellReproduced(session: Session, { at, made }: Loaded): void {
  if (at === undefined) return;
  const same = session.playhead.event === at.event && session.hashAt(at.event) === at.hash;
  const isForeign = made !== null && otherVersions(made, session.algorithm);
  const key = same
    ? isForeign
      ? 'opened.reproducedElsewhere'
      : 'opened.reproduced'
    : isForeign
      ? 'opened.divergedElsewhere'
      : 'opened.diverged';
  notify({ key, values: { event: at.event }, tone: same ? 'done' : 'alert', way: null });
}

/** Warns if the scenario, or one that it is compared with, was saved by another version. */
function showVersionWarning(loaded: Loaded): void {
  const [warning] = [loaded, ...(loaded.beside ?? [])].flatMap(
    (run) => findVersionWarning(run) ?? [],
  );
  if (warning === undefined) return;
  const { problem, hint } = warning;
  notify({ key: OTHER_VERSION, values: { problem, hint }, tone: 'alert', way: null });
}

export function tellOpened(session: Session, loaded: Loaded, notes: readonly Problem[] = []): void {
  tellReproduced(session, loaded);
  tellNotes(notes);
  showVersionWarning(loaded);
}
