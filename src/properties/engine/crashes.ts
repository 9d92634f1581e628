/**
 * E5: what a crash takes and what it leaves. Timers and volatile state of an earlier incarnation are
 * gone; what was written comes back exactly, unless the disk was emptied meanwhile: then nothing does.
 */
import type { Fact, NodeId, PartState, Step } from '../../engine/protocol';
import { breach, history, remembering } from '../history';
import type { History, Rewindable } from '../history';
import type { Breach, Property } from '../types';

interface Timer {
  readonly name: string;
  readonly key: string;
}

/** The timers that one incarnation of a node has armed. */
interface ArmedTimers {
  readonly incarnation: number;
  readonly timers: readonly Timer[];
}

interface Memory {
  readonly armed: History<NodeId, ArmedTimers>;
  /** Nodes that a command has just named: it may have made an unarmed timer of theirs ring. */
  readonly named: History<NodeId, number>;
  /** What each node has on disk. */
  readonly durable: History<NodeId, object>;
  /** Volatile state at the very first start, as text; what was on disk then, too. */
  readonly initial: History<NodeId, string>;
  readonly blank: History<NodeId, string>;
  /** Nodes whose disk was emptied and that have not started since. */
  /** What its disk still holds. */
  readonly wiped: History<NodeId, readonly string[]>;
}

type Stepped = Step & { readonly node: NodeId; readonly before: PartState };

function isStep(step: Step): step is Stepped {
  return step.node !== null && step.before !== null && step.after !== null;
}

/** Records whether a timer of the stepping node is armed, and returns whether it was. */
function setArmed(
  { armed }: Memory,
  { node, world }: Stepped,
  { name, key }: Timer,
  isArmed: boolean,
): boolean {
  const { incarnation } = world.node(node);
  const known = armed.get(node);
  const timers = known?.incarnation === incarnation ? known.timers : [];
  const index = timers.findIndex((timer) => timer.name === name && timer.key === key);
  const wasArmed = index >= 0;
  if (wasArmed === isArmed) return wasArmed;
  const changed = isArmed ? [...timers, { name, key }] : timers.filter((_, at) => at !== index);
  armed.set(node, { incarnation, timers: changed });
  return wasArmed;
}

function volatileOf({ stable: _stable, ...rest }: PartState): string {
  return JSON.stringify(rest);
}

/** The values at the first level; nested ones are shared, so identity is equality. */
function sameFields(a: object, b: object): boolean {
  const left = a as { readonly [name: string]: unknown };
  const right = b as { readonly [name: string]: unknown };
  const names = Object.keys(left);
  return (
    names.length === Object.keys(right).length && names.every((name) => left[name] === right[name])
  );
}

/** A timer rings only if it was armed since the node started, or if a command made it ring. */
function ringsRightly(memory: Memory, step: Stepped): Breach | null {
  const { event, node } = step;
  if (event.kind !== 'timer' || event.timer === null) return null;
  const { name } = event.timer;
  const wasArmed = setArmed(memory, step, event.timer, false);
  const wasNamed = memory.named.get(node) !== undefined;
  // Forced while the node was busy and held back since, it rings long after it was named.
  if (wasArmed || wasNamed || step.byHand) return null;
  return breach(
    step,
    `timer ${name} fired on ${node}, but it had not been set since the node started`,
    [node],
  );
}

function noteTimers(memory: Memory, step: Stepped): void {
  for (const effect of step.effects) {
    if (effect.do === 'setTimer') setArmed(memory, step, effect, true);
    if (effect.do === 'cancelTimer') setArmed(memory, step, effect, false);
  }
}

/** A command names nodes; the name holds while they are busy, and else for this instant. */
function noteCommand(memory: Memory, step: Step, facts: readonly Fact[]): void {
  for (const fact of facts) {
    if (fact.fact === 'wiped') memory.wiped.set(fact.node, fact.keep);
    // Of all commands only this one makes timers ring that nobody armed.
    if (fact.fact !== 'command' || fact.deed.do !== 'timeout') continue;
    for (const node of fact.targets) memory.named.set(node, step.event.us);
  }
}

function forgetNames(memory: Memory, step: Stepped): void {
  const named = memory.named.get(step.node);
  if (named === undefined || named === step.event.us) return;
  if (step.world.node(step.node).writingUntilUs === null) memory.named.delete(step.node);
}

/** What a wipe should have emptied. */
function leftOf(stable: object, kept: readonly string[]): readonly (readonly [string, unknown])[] {
  return Object.entries(stable).filter(([name]) => !kept.includes(name));
}

/** The disk changes only where a write ends, and a restart begins from it and nothing else. */
function disk(memory: Memory, step: Stepped): Breach | null {
  const { node, event } = step;
  const known = memory.durable.get(node);
  if (event.kind === 'start') {
    memory.initial.set(node, volatileOf(step.before));
    memory.blank.set(node, JSON.stringify(step.before.stable));
  }
  const kept = memory.wiped.get(node);
  const isWiped = kept !== undefined;
  if (event.kind === 'restart') {
    memory.wiped.delete(node);
    const left = JSON.stringify(kept === undefined ? null : leftOf(step.before.stable, kept));
    // Null for a node that went down at 0 ms: its first start was never observed.
    const blank: object | null = JSON.parse(memory.blank.get(node) ?? 'null');
    if (isWiped && blank !== null && left !== JSON.stringify(leftOf(blank, kept))) {
      return breach(step, `${node} restarted with durable state from before its disk was wiped`, [
        node,
      ]);
    }
    if (!isWiped && known !== undefined && !sameFields(step.before.stable, known)) {
      return breach(
        step,
        `${node} restarted with durable state that differs from what it last wrote`,
        [node],
      );
    }
    const initial = memory.initial.get(node);
    if (initial !== undefined && volatileOf(step.before) !== initial) {
      return breach(step, `${node} restarted with volatile state from before its crash`, [node]);
    }
  }
  const now = step.world.node(node).durable;
  if (known !== undefined && known !== now && !isWiped) {
    const isWrite =
      event.kind === 'written' ||
      step.effects.some((effect) => effect.do === 'persist' && effect.writeUs === 0);
    if (!isWrite) {
      return breach(step, `the durable state of ${node} changed although no write had completed`, [
        node,
      ]);
    }
  }
  if (known !== now) memory.durable.set(node, now);
  return null;
}

export const cleanRestart: Property = {
  id: 'E5',
  kind: 'MUST',
  claim:
    'A restarted node has exactly the state it last wrote to disk, or none if the disk was wiped. Timers set before the crash never fire.',
  assumes: '',
  source: 'the engine: crash, restart, persist',
  start: () => {
    const memory: Memory = {
      armed: history(),
      named: history(),
      durable: history(),
      initial: history(),
      blank: history(),
      wiped: history(),
    };
    return remembering(Object.values(memory) as readonly Rewindable[], {
      see: (step, facts) => {
        noteCommand(memory, step, facts);
        if (!isStep(step)) return null;
        const found = ringsRightly(memory, step) ?? disk(memory, step);
        noteTimers(memory, step);
        forgetNames(memory, step);
        return found;
      },
    });
  },
};
