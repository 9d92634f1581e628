/** Describes the watch arrows, countdown bars and record card for screen readers. */
import type { TFunction } from 'i18next';
import { buildCountdownMark, buildNodeCountdown } from '../../../drawing/nodes/countdownBars';
import { formatRecordText } from '../../../drawing/records/recordTexts';
import type { CountdownMark, StageViewOptions } from '../../../drawing/types';
import type { RunView } from '../../../session/types';

export function describeRecords(
  run: RunView,
  t: TFunction,
  words: StageViewOptions['words'],
): readonly string[] {
  const { world } = run;
  const { decorations } = run.algorithm.presentation;
  const card = run.algorithm.presentation.card?.(world);
  const describeTime = (mark: CountdownMark | null | undefined): string =>
    mark ? t('stage.twin.timeLeft', { time: mark.value }) : '';
  const join = (subject: string, parts: readonly (string | undefined)[]): readonly string[] =>
    parts.some(Boolean) ? [`${subject}: ${parts.filter(Boolean).join(', ')}`] : [];
  const nodes = world.ids.flatMap((id) => {
    const { up, state } = world.node(id);
    const all = up ? decorations(state, world, id) : [];
    const countdown = buildNodeCountdown(run, all, words);
    return join(id, [
      ...all.map((one) => (one.kind === 'watch' ? t('stage.twin.watches', { node: one.to }) : '')),
      countdown?.note,
      countdown?.title,
      describeTime(countdown),
    ]);
  });
  if (card === undefined) return nodes;
  const rows = card.rows.map(({ owner, note, countdown }) => [
    owner ?? '',
    note && formatRecordText(note, words),
    describeTime(countdown && buildCountdownMark(run, countdown)),
  ]);
  const records = rows.length > 0 ? rows : [[formatRecordText(card.whenEmpty, words)]];
  return [
    ...records.flatMap((parts) => join(formatRecordText(card.title, words), parts)),
    ...nodes,
  ];
}
