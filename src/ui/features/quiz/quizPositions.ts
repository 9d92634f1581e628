/** Where the playhead rests during a question and its answer, and how it gets there. */
import { paceMove } from '../../../narration/pacing/movePacing';
import type { Playhead, Session } from '../../../session/types';
import type { App } from '../../state/context/appContext';
import type { Question } from './questions';
import { findQuestionAt } from './questions';

/** The share of its way at which a message is easy to see. */
const FLIGHT_SHARE = 0.6;

export function getQuestionPosition({ trace }: Session, { step }: Question): Playhead {
  const { number: event, us, message } = step.event;
  if (message === null) return { event, us };
  const { sentUs } = trace.sent(message);
  return {
    event,
    us: Math.max(trace.timeUs(event - 1), Math.floor(sentUs + FLIGHT_SHARE * (us - sentUs))),
  };
}

/** Lets the node's messages leave, but stops before it acts again, a fault happens or the next question is due. */
export function computeAnswerPosition(
  session: Session,
  { step, node }: Question,
  asked: readonly Question[],
): Playhead {
  const { number, us } = step.event;
  const sends = step.effects.some((effect) => effect.do === 'send');
  if (!sends) return { event: number + 1, us };
  const endUs = us + Math.floor(FLIGHT_SHARE * session.delayUs.mean);
  session.computeTo(endUs, Infinity);
  const end = session.trace.countAt(endUs);
  for (let event = number + 1; event < end; event++) {
    const next = findQuestionAt(session, event, asked);
    if (next !== undefined) return getQuestionPosition(session, next);
    const { actor, kind } = session.trace.event(event);
    if (kind === 'command' || (actor === node && kind !== 'written'))
      return { event, us: session.trace.timeUs(event) };
  }
  return { event: end, us: endUs };
}

export function seekToPosition(session: Session, { event, us }: Playhead): void {
  session.seekEvent(event);
  // With events left at `us`, the playhead would stay at the previous event's time.
  if (session.playhead.us < us) session.advanceTo(us - 1, 0);
}

export function playToPosition(
  { session, controls }: App,
  to: Playhead,
  onArrival: () => void,
): void {
  const fromUs = session.playhead.us;
  // `seekToPosition` rests a microsecond early, which is not worth an animation.
  const toUs = to.us > fromUs + 1 ? to.us : fromUs;
  controls.animate({
    ...paceMove([session], fromUs, toUs),
    toUs,
    arrive() {
      seekToPosition(session, to);
      onArrival();
    },
  });
}
