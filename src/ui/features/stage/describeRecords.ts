/** Describes the cards, beliefs, watches and countdowns for screen readers, including what the drawing folds. */
import type { TFunction } from 'i18next';
import { buildBeliefBar } from '../../../drawing/nodes/beliefLabels';
import { buildCountdownMark, buildNodeCountdown } from '../../../drawing/nodes/countdownBars';
import type { CountdownMark, StageViewOptions } from '../../../drawing/types';
import type { NodeId, RecordCard, RecordCardRow, RecordText } from '../../../engine/protocol';
import { listSidePanels } from '../../../measure/sidePanels';
import type { RunView } from '../../../session/types';

type Part = RecordText | false | null | undefined;

/** A subject, and what is said about it. */
type Line = readonly Part[];

interface Reader {
  readonly run: RunView;
  readonly t: TFunction;
  readonly words: StageViewOptions['words'];
  /** Joins parts with spaces. */
  readonly read: (...parts: Line) => string;
}

const describeTime = ({ t }: Reader, mark: CountdownMark | null | undefined): Part =>
  mark && t('stage.twin.timeLeft', { time: mark.value });

function describeRow(reader: Reader, { title, columns }: RecordCard, row: RecordCardRow): Line {
  const { run, t, read } = reader;
  const time = describeTime(reader, row.countdown && buildCountdownMark(run, row.countdown));
  return [
    title,
    row.name,
    row.owner && read(columns?.owner, row.owner),
    columns && row.status === 'leading' && t('stage.twin.leading'),
    row.note,
    row.warning,
    read(row.valueNote ?? (!columns?.hasBars && columns?.value), time ?? row.value),
  ];
}

function describeCard(reader: Reader, card: RecordCard | undefined): readonly Line[] {
  if (card === undefined) return [];
  return [
    [card.title, card.unavailable, card.alarm, card.rows.length === 0 && card.whenEmpty],
    ...card.rows.map((row) => describeRow(reader, card, row)),
  ];
}

const MAX_LOG_ENTRIES = 10;

function describeReplica({ run, read }: Reader, id: NodeId): readonly Line[] {
  const replica =
    run.scenario.view?.replicas && run.algorithm.presentation.replica?.(run.world, id);
  if (!replica) return [];
  const { labels, lastIndex, applied, describeEntry, table } = replica;
  const entries: string[] = [];
  for (let at = Math.max(1, lastIndex - MAX_LOG_ENTRIES + 1); at <= lastIndex; at++)
    entries.push(read(String(at), describeEntry(at), at <= applied && labels.applied));
  return [
    [read(id, labels.log), ...entries],
    [read(id, labels.table), ...table.map(({ name, value }) => read(name, value))],
  ];
}

function describeNode(reader: Reader, id: NodeId, rows: RecordCard['rows']): Line {
  const { run, t, words, read } = reader;
  const { up, state } = run.world.node(id);
  const all = up ? run.algorithm.presentation.decorations(state, run.world, id) : [];
  const belief = all.findLast((one) => one.kind === 'belief');
  const note = read(
    belief?.note,
    belief?.countdown && buildBeliefBar(run, id, belief.countdown).value,
  );
  const watches = all.map((one) => {
    const row = one.kind === 'watchRow' && rows.find((other) => other.id === one.row)?.name;
    const node = read(one.kind === 'watch' ? one.to : row);
    // A belief often names the watched record already.
    return !note.toLowerCase().includes(node.toLowerCase()) && t('stage.twin.watches', { node });
  });
  const countdown = buildNodeCountdown(run, all, words);
  return [
    id,
    belief?.title,
    note,
    ...watches,
    countdown?.note,
    countdown?.title,
    describeTime(reader, countdown),
  ];
}

function describeSupervision(reader: Reader): readonly Line[] {
  const { run, t } = reader;
  const { columns = [], outages = [] } = run.algorithm.presentation.supervision?.(run.world) ?? {};
  return [
    ...columns
      .filter(({ worker }) => run.world.node(worker).up)
      .map(({ worker, servers, isSupervisor }) => [
        worker,
        isSupervisor && t('stage.twin.supervises'),
        servers.length > 0 && t('stage.twin.watches', { node: servers.join(', ') }),
      ]),
    ...[...outages].map(([id, { title, countdown }]) => [
      id,
      title,
      describeTime(reader, countdown && buildCountdownMark(run, countdown)),
    ]),
  ];
}

export function describeRecords(
  run: RunView,
  t: TFunction,
  words: StageViewOptions['words'],
): readonly string[] {
  const { world } = run;
  const { presentation } = run.algorithm;
  const translate = (parts: Line): readonly string[] =>
    parts.flatMap((part) =>
      !part ? [] : typeof part === 'string' ? part : words(part.key, part.values),
    );
  const reader: Reader = { run, t, words, read: (...parts) => translate(parts).join(' ') };
  const store = presentation.store?.(world);
  const lines = [
    ...[...(store ? [store] : []), ...listSidePanels(run)].flatMap(({ title, details, card }) => [
      [title, ...details],
      ...describeCard(reader, card),
    ]),
    ...(store?.nodes ?? []).flatMap((id) => describeReplica(reader, id)),
    ...describeCard(reader, presentation.card?.(world)),
    ...world.ids.map((id) => describeNode(reader, id, store?.card.rows ?? [])),
    ...describeSupervision(reader),
  ];
  return lines
    .map(translate)
    .flatMap(([subject, ...parts]) => (parts.length > 0 ? `${subject}: ${parts.join(', ')}` : []));
}
