/**
 * Timeouts with an inclusive deadline, for both variants: a reply that arrives exactly at the deadline still counts, as
 * the bound T = 2 Tm + Tp requires. The engine handles simultaneous events in the order in which they were scheduled,
 * so the timer would fire before such a reply. At its deadline the timer is therefore set again for 0 ms, which queues
 * it behind the messages that arrive at the same time.
 */
import type { Context, MessageMap, Micros } from '../../../engine/protocol';

export interface DeadlineState {
  /** The most recently started timeout and its deadline on the local clock. Null once the deadline is reached. */
  deadline: { readonly timer: string; readonly localUs: Micros } | null;
}

type TimerContext<T extends string> = Pick<Context<MessageMap, T>, 'now' | 'setTimer' | 'rule'>;

export function startTimeout<T extends string>(
  state: DeadlineState,
  timer: T,
  us: Micros,
  ctx: TimerContext<T>,
): void {
  state.deadline = { timer, localUs: ctx.now + us };
  ctx.setTimer(timer, us);
}

/** Wraps a timeout handler so that messages arriving exactly at the deadline are handled first, under `rule`. */
export function withInclusiveDeadline<
  S extends DeadlineState,
  T extends string,
  C extends TimerContext<T>,
>(rule: string, timer: T, onTimeout: (state: S, ctx: C) => void): (state: S, ctx: C) => void {
  return (state, ctx) => {
    // The timer is not at its deadline if a command fired it early or a pause delayed it.
    const isAtDeadline = state.deadline?.timer === timer && state.deadline.localUs === ctx.now;
    if (!isAtDeadline) {
      onTimeout(state, ctx);
      return;
    }
    ctx.rule(rule);
    state.deadline = null;
    ctx.setTimer(timer, 0);
  };
}
