/** Writes the text of a step's row: who did what, with one line for each thing done. */
import type { NodeId } from '../../engine/protocol';
import { groupBy } from '../../lib/collections/groupBy';
import { formatNameList } from '../../lib/formatNameList';
import { formatNode } from '../../lib/nodeNames';
import { fillTemplate } from '../../lib/textFormats';
import type { RunView } from '../../session/types';
import { getRowClause } from './rowClause';
import type { RowClause } from './rowClause';
import type { RunStep } from './stepList';

export interface RowLine {
  /** "n1", "Nodes 3 and 5" or "4 nodes". Empty for a command. */
  readonly subject: string;
  readonly predicate: string;
}

/** More nodes are only counted. */
const MAX_NAMED_NODES = 3;

function formatNodes(
  run: RunView,
  nodes: readonly (NodeId | null)[],
  noun: 'node' | 'Node',
): string {
  const ids = run.world.ids.filter((id) => nodes.includes(id));
  return ids.length > MAX_NAMED_NODES
    ? `${ids.length} nodes`
    : formatNode(formatNameList(ids), noun);
}

function fill({ template, values }: RowClause, count: number, peers: string): string {
  const inflected = template.replaceAll(/\[([^|\]]*)\|([^\]]*)]/g, count > 1 ? '$2' : '$1');
  return fillTemplate(inflected, { ...values, peers });
}

/** Nodes share a line only if it is true of each: "n3 and n4 vote for n1 and n2" would be false. */
export function describeRow(run: RunView, { events }: Pick<RunStep, 'events'>): readonly RowLine[] {
  const clauses = events.map((event) => getRowClause(run, event));
  const actions = [...groupBy(clauses, (one) => `${one.node} ${fill(one, 1, '')}`).values()].map(
    (own) => {
      const peers = own.map(({ peer }) => peer);
      return { clause: own[0]!, peers: formatNodes(run, peers, 'node') };
    },
  );
  return [...groupBy(actions, ({ clause, peers }) => fill(clause, 1, peers)).values()].map(
    (alike) => {
      const nodes = alike.map(({ clause }) => clause.node);
      const { clause, peers } = alike[0]!;
      return {
        subject: clause.node === null ? '' : formatNodes(run, nodes, 'Node'),
        predicate: fill(clause, nodes.length, peers),
      };
    },
  );
}

/** The row as one line of text. */
export const formatRow = (lines: readonly RowLine[]): string =>
  lines.map(({ subject, predicate }) => `${subject} ${predicate}`.trim()).join('; ');
