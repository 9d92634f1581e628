/**
 * The kinds of condition that the goal editor offers: events, lasting states and metrics. The list
 * is derived from the evaluator's tables, so new kinds appear automatically.
 */
import { asksOf } from '../../../scenario/conditionShape';
import type { Condition, FigureGoal, InstantName, Lasting } from '../../../scenario/types';
import { fits } from '../../../session/conditions';
import { figureNames } from '../../../session/figures';
import { isLasting } from '../../../session/goals';
import { INSTANTS, INSTANT_NAMES } from '../../../session/instants';
import { LASTING, LASTING_NAMES } from '../../../session/lasting';
import type { RunView } from '../../../session/types';
import type { Plain } from './joined';

export type Choice =
  | { readonly of: 'event'; readonly name: InstantName }
  | { readonly of: 'state'; readonly name: Lasting['when'] }
  | { readonly of: 'figure'; readonly name: string };

/** In display order. */
export const KINDS = ['event', 'state', 'figure'] as const satisfies readonly Choice['of'][];

export function choicesOf(run: RunView): readonly Choice[] {
  return [
    ...INSTANT_NAMES.filter((when) => fits(run, { when })).map((name): Choice => ({
      of: 'event',
      name,
    })),
    ...LASTING_NAMES.map((name): Choice => ({ of: 'state', name })),
    ...figureNames(run).map((name): Choice => ({ of: 'figure', name })),
  ];
}

export function choiceOf(goal: Plain): Choice {
  if ('figure' in goal) return { of: 'figure', name: goal.figure };
  return isLasting(goal) ? { of: 'state', name: goal.when } : { of: 'event', name: goal.when };
}

export const choiceKey = ({ of, name }: Choice): string => `${of} ${name}`;

/**
 * Returns where the node goes in the condition's sentence, or null if the condition takes no node.
 */
export function placeOfNode(choice: Choice): 'first' | 'last' | null {
  if (choice.of === 'figure') return null;
  const { does } = choice.of === 'event' ? INSTANTS[choice.name] : LASTING[choice.name];
  if (does !== undefined) return 'first';
  return choice.of === 'event' && asksOf(choice.name).rule ? 'last' : null;
}

const USUAL_MS = 1000;
const USUAL_COUNT = 1;

export const isTime = (figure: string): boolean => figure.endsWith('Ms');

function figureGoal(figure: string, before: Plain | null): FigureGoal {
  const usual = { atLeast: isTime(figure) ? USUAL_MS : USUAL_COUNT };
  if (before === null || !('figure' in before)) return { figure, ...usual };
  const isAlike = isTime(figure) === isTime(before.figure);
  return isAlike ? { ...before, figure } : { figure, ...usual };
}

/** Creates a condition of the given type, keeping the fields of `before` that still apply. */
export function begun(choice: Choice, before: Plain | null, run: RunView): Plain {
  if (choice.of === 'figure') return figureGoal(choice.name, before);
  const known = before === null || 'figure' in before ? null : before;
  const node =
    known?.node === undefined || placeOfNode(choice) === null ? {} : { node: known.node };
  if (choice.of === 'state') {
    const forMs = known !== null && isLasting(known) ? known.forMs : USUAL_MS;
    return { when: choice.name, ...node, forMs };
  }
  const { algorithm } = run;
  const asks = asksOf(choice.name);
  const event = known === null || isLasting(known) ? null : known;
  const type = event?.type ?? Object.keys(algorithm.face.messages)[0];
  const rule = event?.rule ?? algorithm.rules[0]?.id;
  return {
    when: choice.name,
    ...node,
    ...(asks.type && type !== undefined && { type }),
    ...(asks.rule && rule !== undefined && { rule }),
    ...(event?.nth !== undefined && { nth: event.nth }),
    ...(event?.afterMs !== undefined && { afterMs: event.afterMs }),
  };
}

type Key = Exclude<keyof Condition | keyof Lasting | keyof FigureGoal, 'when' | 'figure'>;

/** Returns a copy with `key` set, or removed if `value` is undefined. */
export function saying(goal: Plain, key: Key, value: unknown): Plain {
  const changed: { [name: string]: unknown } = { ...goal, [key]: value };
  if (value === undefined) delete changed[key];
  return changed as unknown as Plain;
}
