/**
 * Reads what a step proposed, promised, accepted and learned, for the property checkers. Treats the
 * single decree as slot 0 of a log, and does not use the handlers.
 */
import type { MultiStable, MultiState, SingleStable, SingleState } from '../protocol/types';
import type { AnyMessage, NodeId, Step } from '../../../engine/protocol';
import { at } from '../../../lib/list';
import type { Ledger } from '../../../properties/types';

export const DURABLE = 'No disk is wiped, so promises and accepted values survive every crash.';

/** Returns an explanation if a disk was wiped in this run, and an empty string otherwise. */
export function forgotten({ wiped }: Ledger): string {
  return wiped > 0 ? 'a disk was wiped, so an acceptor forgot its promises' : '';
}

/** Returns null for PaxosLease, which these checkers do not cover. */
export function formOf(params: object): 'single' | 'multi' | null {
  const { variant } = params as { readonly variant?: string };
  return variant === 'single' || variant === 'multi' ? variant : null;
}

/**
 * A value proposed for a slot in a ballot. Single-decree Paxos uses slot 0. A null value is a
 * no-op.
 */
export interface Ballotted {
  readonly slot: number;
  readonly ballot: number;
  readonly value: string | null;
}

export function named(value: string | null): string {
  return value ?? 'a no-op';
}

/** Returns the messages of this type that a step sent. A broadcast counts once. */
export function sent(step: Step, type: string): readonly AnyMessage[] {
  let found: AnyMessage[] | null = null;
  for (const effect of step.effects) {
    if (effect.do !== 'send' || effect.message.type !== type) continue;
    if (found?.at(-1) === effect.message) continue;
    found ??= [];
    found.push(effect.message);
  }
  return found ?? [];
}

function slotOf(message: AnyMessage): number {
  const slot = message['slot'];
  return typeof slot === 'number' ? slot : 0;
}

function valueOf(message: AnyMessage): string | null {
  const value = message['v'] ?? message['command'];
  return typeof value === 'string' ? value : null;
}

function ballotted(message: AnyMessage): Ballotted {
  return { slot: slotOf(message), ballot: Number(message['b']), value: valueOf(message) };
}

/** Returns the proposals in the Accept messages that the step sent. */
export function proposed(step: Step): readonly Ballotted[] {
  return sent(step, 'Accept').map(ballotted);
}

/**
 * Returns the proposals for which the step sent Accepted. In Multi-Paxos, the value comes from the
 * acceptor's state.
 */
export function accepted(step: Step): readonly Ballotted[] {
  const messages = sent(step, 'Accepted');
  if (messages.length === 0 || step.node === null) return [];
  if (formOf(step.params) === 'single') return messages.map(ballotted);
  const { stable } = step.world.node(step.node).state as MultiState;
  return messages.map((message) => {
    const one = ballotted(message);
    return { ...one, value: at(stable.accepted, one.slot - 1)?.command ?? null };
  });
}

/** Returns the promised ballot that is currently on the node's disk. */
export function promiseOnDisk(step: Step, node: NodeId): number {
  return (step.world.node(node).durable as SingleStable | MultiStable).maxBal;
}

/** Returns the ballot of the slot's accepted value on the node's disk, or 0 if there is none. */
export function acceptedOnDisk(step: Step, node: NodeId, slot: number): number {
  const { durable } = step.world.node(node);
  if (formOf(step.params) === 'single') return (durable as SingleStable).maxVBal;
  return at((durable as MultiStable).accepted, slot - 1)?.bal ?? 0;
}

/** Returns the values that the node learned in this step. */
export function learned(step: Step): readonly Omit<Ballotted, 'ballot'>[] {
  const { before, after } = step;
  if (before === null || after === null) return [];
  if (formOf(step.params) === 'single') {
    const value = (after as SingleState).chosen;
    return value === null || (before as SingleState).chosen === value ? [] : [{ slot: 0, value }];
  }
  const { stable: was } = before as MultiState;
  const { stable: is } = after as MultiState;
  const found: Omit<Ballotted, 'ballot'>[] = [];
  for (let slot = was.ledger.length + 1; slot <= is.ledger.length; slot++) {
    found.push({ slot, value: at(is.ledger, slot - 1)?.command ?? null });
  }
  return found;
}

/**
 * Returns the value that the scenario declares as already chosen. Null except in a node's start
 * step.
 */
export function givenAsChosen(step: Step): NodeId | null {
  if (step.event.kind !== 'start' || formOf(step.params) !== 'single') return null;
  return (step.after as SingleState | null)?.chosen ?? null;
}
