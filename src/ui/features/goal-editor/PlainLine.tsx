/**
 * One condition as a sentence with editable parts: `n3` `becomes the leader` `for the 2nd time`.
 */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { FIGURE_MAX } from '../../../lessons/limits';
import { asksOf } from '../../../scenario/conditionShape';
import type { Condition, FigureGoal } from '../../../scenario/types';
import { isLasting } from '../../../session/goals';
import { useApp } from '../../state/context/app';
import { figureIn } from '../../../scenario/figure';
import { timeTyped, usIn } from '../../lib/typed';
import type { Choice } from './choices';
import { begun, choiceOf, isTime, placeOfNode, saying } from './choices';
import type { Plain } from './joined';
import { Pick } from './Pick';
import type { Picked } from './Pick';
import { Typed } from './Typed';
import { useGoalWords } from './useGoalWords';
import { WhatPart } from './WhatPart';
import { WhoPart } from './WhoPart';

interface Props<P extends Plain = Plain> {
  readonly goal: P;
  readonly onChange: (goal: Plain) => void;
}

export function PlainLine({ goal, onChange, isNew }: Props & { readonly isNew: boolean }) {
  const { t } = useTranslation();
  const { session } = useApp();
  const choice = choiceOf(goal);
  const node = 'figure' in goal ? undefined : goal.node;
  const place = placeOfNode(choice) ?? (node === undefined ? null : 'last');
  const who = place !== null && <Who goal={goal} choice={choice} onChange={onChange} />;
  return (
    <>
      {place === 'first' && who}
      {'figure' in goal && <Amount goal={goal} onChange={onChange} />}
      <WhatPart
        key="what"
        choice={choice}
        hasNode={node !== undefined}
        isNew={isNew}
        onPick={(next) => onChange(begun(next, goal, session))}
      />
      {!('figure' in goal) && !isLasting(goal) && <Which goal={goal} onChange={onChange} />}
      {place === 'last' && <By>{who}</By>}
      {!('figure' in goal) && isLasting(goal) && (
        <Time
          words={t('goal.for')}
          ms={goal.forMs}
          isMeant={(ms) => ms > 0}
          onChange={(forMs) => onChange(saying(goal, 'forMs', forMs))}
        />
      )}
    </>
  );
}

function By({ children }: { readonly children: ReactNode }): ReactNode {
  const { t } = useTranslation();
  return (
    <>
      <span>{t('goal.by')}</span>
      {children}
    </>
  );
}

function Who({ goal, choice, onChange }: Props & { readonly choice: Choice }): ReactNode {
  const words = useGoalWords();
  if ('figure' in goal) return null;
  return (
    <WhoPart
      who={goal.node}
      anyone={words.anyone(choice)}
      onChange={(node) => onChange(saying(goal, 'node', node))}
    />
  );
}

interface TimeProps {
  /** The text shown before the field. */
  readonly words: string;
  readonly ms: number;
  readonly isMeant?: (ms: number) => boolean;
  readonly onChange: (ms: number) => void;
}

const msIn = (text: string): number | null => {
  const us = usIn(text);
  return us === null ? null : us / 1000;
};

function Time({ words, ms, isMeant = () => true, onChange }: TimeProps): ReactNode {
  const { t } = useTranslation();
  return (
    <>
      <span>{words}</span>
      <Typed
        label={words}
        value={ms}
        write={timeTyped}
        read={(text) => {
          const typed = msIn(text);
          return typed === null || !isMeant(typed) ? null : typed;
        }}
        problem={t('goal.bad.time')}
        onChange={onChange}
      />
    </>
  );
}

/** Higher counts are better expressed as a metric. */
const NTH_MAX = 20;

/**
 * Selects the message type, rule and occurrence. The `afterMs` field appears only if the goal
 * already has one.
 */
function Which({ goal, onChange }: Props<Condition>): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const { face, rules } = session.algorithm;
  const asks = asksOf(goal.when);
  const { type, rule, nth, afterMs } = goal;
  const change = (key: 'type' | 'rule', value: string): void =>
    onChange(saying(goal, key, value === '' ? undefined : value));
  const times = Array.from({ length: NTH_MAX - 1 }, (_, at) => at + 2);
  const shown = nth === undefined || times.includes(nth) ? times : [nth, ...times];
  const types = listed(Object.keys(face.messages), type).map((one) => ({
    value: one,
    words: t('goal.type.one', { type: one }),
  }));
  const ruled = listed(
    rules.map(({ id }) => id),
    rule,
  ).map((id) => {
    const group = rules.find((one) => one.id === id)?.group;
    return { value: id, words: group === undefined ? id : `${id} (${group})` };
  });
  return (
    <>
      {(asks.type || type !== undefined) && (
        <Pick
          label={t('goal.type')}
          value={type ?? ''}
          of={[{ value: '', words: t('goal.type.any') }, ...types]}
          onPick={(value) => change('type', value)}
        />
      )}
      {(asks.rule || rule !== undefined) && (
        <Pick
          label={t('goal.rule')}
          value={rule ?? ''}
          of={[
            ...(rule === undefined ? [{ value: '', words: t('goal.rule.none') }] : []),
            ...ruled,
          ]}
          onPick={(value) => change('rule', value)}
        />
      )}
      <Pick
        label={t('goal.nth')}
        value={nth === undefined ? '' : String(nth)}
        of={[
          { value: '', words: t('goal.nth.any') },
          ...shown.map((count): Picked => ({
            value: String(count),
            words: t('goal.nth.no', { count, ordinal: true }),
          })),
        ]}
        onPick={(value) => onChange(saying(goal, 'nth', value === '' ? undefined : Number(value)))}
      />
      {afterMs !== undefined && (
        <Time
          words={t('goal.after')}
          ms={afterMs}
          onChange={(ms) => onChange(saying(goal, 'afterMs', ms))}
        />
      )}
    </>
  );
}

/** Keeps the current value selectable even if this run does not have it. */
function listed(known: readonly string[], chosen: string | undefined): readonly string[] {
  return chosen === undefined || known.includes(chosen) ? known : [...known, chosen];
}

type Bound = 'least' | 'most' | 'both' | 'none';

function boundOf({ atLeast, atMost }: FigureGoal): Bound {
  if (atLeast !== undefined && atMost !== undefined) return 'both';
  return atLeast !== undefined ? 'least' : atMost !== undefined ? 'most' : 'none';
}

/** A metric's bounds, such as `at least 20` or `between 1 s and 2 s`. */
function Amount({ goal, onChange }: Props<FigureGoal>): ReactNode {
  const { t } = useTranslation();
  const { figure, atLeast, atMost } = goal;
  const bound = boundOf(goal);
  const bounds: readonly Bound[] = ['least', 'most', 'both', ...(bound === 'none' ? [bound] : [])];
  const turn = (next: string): void => {
    const value = atLeast ?? atMost ?? 1;
    const least = saying(goal, 'atLeast', next === 'most' ? undefined : value);
    onChange(saying(least, 'atMost', next === 'least' ? undefined : (atMost ?? value)));
  };
  const field = (key: 'atLeast' | 'atMost', label: string, value: number): ReactNode => (
    <Typed
      label={t(label)}
      value={value}
      write={isTime(figure) ? timeTyped : String}
      read={(text) => {
        const typed = isTime(figure) ? msIn(text) : figureIn(text);
        const [low, high] = key === 'atLeast' ? [0, atMost] : [atLeast ?? 0, undefined];
        const fits = typed !== null && typed >= low && typed <= (high ?? FIGURE_MAX);
        return fits ? typed : null;
      }}
      problem={t(`goal.bad.${isTime(figure) ? 'time' : 'amount'}${bound === 'both' ? 's' : ''}`)}
      onChange={(next) => onChange(saying(goal, key, next))}
    />
  );
  return (
    <>
      <Pick
        label={t('goal.bound')}
        value={bound}
        of={bounds.map((one) => ({ value: one, words: t(`goal.bound.${one}`) }))}
        onPick={turn}
      />
      {atLeast !== undefined && field('atLeast', 'goal.amount', atLeast)}
      {bound === 'both' && <span>{t('goal.and')}</span>}
      {atMost !== undefined &&
        field('atMost', bound === 'both' ? 'goal.amount.most' : 'goal.amount', atMost)}
    </>
  );
}
