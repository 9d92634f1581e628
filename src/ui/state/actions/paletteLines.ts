/**
 * Builds the command palette's entries for cluster actions: one for each choice of each action on
 * each target. The query determines which links are included.
 */
import type { NodeId } from '../../../engine/protocol';
import type { RunView } from '../../../session/types';
import type { Subject } from '../stores/actStore';
import { leaderNow } from '../player/interventions';
import type { AnyAct, Choice, Placed } from './act';
import { offers } from './all';
import { askedIn } from './nodeActs';

export interface ActLine {
  readonly act: AnyAct;
  readonly subject: Subject;
  readonly choice: Choice;
}

/** In larger clusters, only the links of nodes named in the query are listed. */
const ALL_LINKS_UP_TO = 5;
const MESSAGES_MAX = 40;

function pairs(ids: readonly NodeId[], named: readonly NodeId[]): readonly Subject[] {
  const meant = named.length > 0 ? named : ids.length <= ALL_LINKS_UP_TO ? ids : [];
  const found: Subject[] = [];
  ids.forEach((from, index) => {
    for (const to of ids.slice(index + 1)) {
      const [a, b] = [meant.includes(from), meant.includes(to)];
      const fits = named.length > 1 ? a && b : a || b;
      if (fits)
        found.push(meant.indexOf(to) >= 0 && named[0] === to ? link(to, from) : link(from, to));
    }
  });
  return found;
}

const link = (from: NodeId, to: NodeId): Subject => ({ of: 'link', from, to });

/** Targets the node by its role. Returns an empty list if no node has the role. */
function inRole(role: 'leader' | 'store-leader', node: NodeId | null): readonly Subject[] {
  return node === null ? [] : [{ of: 'node', node, role }];
}

/** Extracts the parts of a query that affect which entries exist: node names and a number. */
export function meantBy(typed: string, ids: readonly NodeId[]) {
  const words = typed.toLowerCase().split(/[\s>–-]+/);
  return { named: words.filter((word) => ids.includes(word)), asked: askedIn(typed) };
}

export function actLines(run: RunView, placed: Placed, typed: string): readonly ActLine[] {
  const { ids } = run.world;
  const { named, asked } = meantBy(typed, ids);
  const subjects: readonly Subject[] = [
    ...inRole('leader', leaderNow(run.world)),
    // The leader among the replicas of the coordination service.
    ...inRole('store-leader', run.algorithm.storeLeader?.(run.world) ?? null),
    ...ids.map((node): Subject => ({ of: 'node', node })),
    { of: 'network' },
    ...pairs(ids, named),
    ...run
      .flights()
      .slice(0, MESSAGES_MAX)
      .map(({ sent }): Subject => ({ of: 'message', sent })),
  ];
  return subjects.flatMap((subject) =>
    offers(run, placed, subject, true, asked).flatMap(({ act, choices }) =>
      choices
        // Links and dialogs have their own entries.
        .filter((choice) => !('opens' in choice || 'sheet' in choice))
        .map((choice): ActLine => ({ act, subject, choice })),
    ),
  );
}
