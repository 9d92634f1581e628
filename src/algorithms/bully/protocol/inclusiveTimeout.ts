/**
 * Deadlines are inclusive: a reply that arrives exactly at the timeout still counts, as the bound T
 * = 2 Tm + Tp requires. The engine handles simultaneous events in the order in which they were
 * scheduled, so the timer would fire before such a reply. At its deadline the timer is therefore
 * set again for 0 ms, which queues it behind the messages that arrive at the same time.
 */
import type { Context, MessageMap, Micros } from '../../../engine/protocol';
import type { ReplyDeadlineState } from './types';

type TimerContext<T extends string> = Pick<Context<MessageMap, T>, 'now' | 'setTimer' | 'rule'>;

export function startReplyTimeout<T extends string>(
  s: ReplyDeadlineState,
  timer: T,
  us: Micros,
  ctx: TimerContext<T>,
): void {
  s.deadline = { timer, localUs: ctx.now + us };
  ctx.setTimer(timer, us);
}

/**
 * True if the timer fires exactly at its deadline. False if a command fired it early or a pause
 * delayed it.
 */
function isAtDeadline(
  { deadline }: ReplyDeadlineState,
  timer: string | undefined,
  localUs: Micros,
): boolean {
  return deadline !== null && deadline.timer === timer && deadline.localUs === localUs;
}

/** Wraps a timeout handler so that messages arriving exactly at the deadline are handled first. */
export function deferTimeoutAfterMessages<
  S extends ReplyDeadlineState,
  T extends string,
  C extends TimerContext<T>,
>(rule: string, timer: T, onTimeout: (s: S, ctx: C) => void): (s: S, ctx: C) => void {
  return (s, ctx) => {
    if (!isAtDeadline(s, timer, ctx.now)) {
      onTimeout(s, ctx);
      return;
    }
    ctx.rule(rule);
    s.deadline = null;
    ctx.setTimer(timer, 0);
  };
}
