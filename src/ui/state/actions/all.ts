/**
 * The list of all actions on the cluster, both quick actions and those with choices. Used by the
 * menus, the message card, the command palette and the text catalog test.
 */
import type { LucideIcon } from 'lucide-react';
import type { NodeId } from '../../../engine/protocol';
import type { RunView } from '../../../session/types';
import type { Subject } from '../stores/actStore';
import type { Intervention } from '../player/interventions';
import { INTERVENTIONS } from '../player/interventions';
import type { Act, AnyAct, Asked, Choice, Placed } from './act';
import { NOTHING_ASKED, single } from './act';
import { LINK_ACTS, NETWORK_ACTS } from './linkActs';
import { MESSAGE_ACTS } from './messageActs';
import { NODE_ACTS } from './nodeActs';

function named(node: NodeId, role: 'leader' | 'store-leader' | undefined): NodeId | null {
  return role === 'leader' ? null : (role ?? node);
}

/** Adapts a quick action to the `Action` interface. */
function pressed(one: Intervention): Act<'node'> {
  return {
    id: one.id,
    of: 'node',
    labelKey: one.labelKey,
    ...(one.byKeys !== undefined && { byKeys: one.byKeys }),
    choices: (run, { node, role }) =>
      // A null node targets the leader.
      one.appliesTo(run, node) ? single(one.deed(run, named(node, role))) : [],
  };
}

const ONE_PRESS = INTERVENTIONS.map(pressed);

export const ACTS: readonly AnyAct[] = [
  ...ONE_PRESS,
  ...NODE_ACTS,
  ...LINK_ACTS,
  ...MESSAGE_ACTS,
  ...NETWORK_ACTS,
];

const IN_TOOLBAR: ReadonlySet<string> = new Set(ONE_PRESS.map(({ id }) => id));

/** Only quick actions have an icon. Returns null for all others. */
export function iconOf({ id }: AnyAct): LucideIcon | null {
  return INTERVENTIONS.find((one) => one.id === id)?.icon ?? null;
}

/** An action with the choices that currently apply. */
export interface Offer {
  readonly act: AnyAct;
  readonly choices: readonly Choice[];
}

/**
 * Returns the actions that currently apply to a target. Toolbar actions are left out unless
 * `includeToolbar` is set.
 */
export function offers(
  run: RunView,
  placed: Placed,
  subject: Subject,
  all: boolean,
  asked: Asked = NOTHING_ASKED,
): readonly Offer[] {
  if (subject.of === 'node' && !run.world.ids.includes(subject.node)) return [];
  return ACTS.filter((act) => act.of === subject.of && (all || !IN_TOOLBAR.has(act.id)))
    .map((act) => ({ act, choices: act.choices(run, subject as never, asked, placed) }))
    .filter(({ choices }) => choices.length > 0);
}
