/**
 * Describes the hovered or selected item in the timeline, with its actions. The bar has a fixed
 * height, so that the layout does not shift.
 */
import { ArrowLeftToLine, ArrowRightToLine, Crosshair, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { beatsOf } from '../../../narration/beats';
import { useApp, useTick } from '../../state/context/app';
import { Press } from '../../components/Press';
import { chooseEvent, chooseMessage, followMessage, laneOf, letGo } from './acts';
import type { TimelineDriver } from './driver';
import type { Speech } from './words';
import { messageFate, messageFields, messageWord, placeWords, useSpeech } from './words';

const OFFERED = 3;

interface FactsProps {
  readonly driver: TimelineDriver;
}

export function LaneFacts({ driver }: FactsProps): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const pointed = useStore(stores.timeline, (state) => state.pointed);
  const event = useStore(stores.timeline, (state) => state.event);
  const dense = useStore(stores.timeline, (state) => state.dense);
  const keyed = useStore(stores.timeline, (state) => state.keyed);
  const message = useStore(stores.selection, (state) => state.message);
  useTick();
  const speech = useSpeech(driver.kinds);
  const { trace } = session;
  const isMark = pointed?.on === 'mark';
  const beat = isMark ? beatsOf(session).all.find((one) => one.event === pointed.event) : undefined;
  if (beat !== undefined) return <Line>{speech.say(beat.phrase)}</Line>;
  if (pointed?.on === 'message' && pointed.sent < trace.sends) {
    return <Line>{messageLine(speech, pointed.sent)}</Line>;
  }
  if (pointed?.on === 'event' && pointed.event < trace.length) {
    return <Line>{placeWords(speech, pointed.event)}</Line>;
  }
  if (event !== null && event.event < trace.length) {
    return <EventFacts driver={driver} speech={speech} event={event.event} />;
  }
  if (message !== null && message < trace.sends) {
    return <MessageFacts driver={driver} speech={speech} sent={message} />;
  }
  const isTouch = window.matchMedia('(pointer: coarse), (width < 640px)').matches;
  const hint = isTouch ? 'timeline.hintTouch' : 'timeline.hint';
  return <Line>{t(keyed ? 'timeline.hintKeys' : dense ? 'timeline.dense' : hint)}</Line>;
}

function messageLine(speech: Speech, sent: number): string {
  const { from, to } = speech.run.trace.sent(sent);
  const name = speech.t('timeline.theMessage', { word: messageWord(speech, sent), from, to });
  return [name, ...messageFate(speech, sent)].join(', ');
}

function Line({ children }: { readonly children: ReactNode }): ReactNode {
  return (
    <div className="timeline__facts">
      <p className="timeline__said">{children}</p>
    </div>
  );
}

interface Chosen extends FactsProps {
  readonly speech: Speech;
}

/** Describes the selected event, with buttons for the messages that it handled and sent. */
function EventFacts({ driver, speech, event }: Chosen & { readonly event: number }): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const record = speech.run.trace.event(event);
  const messages = record.message === null ? [] : [record.message];
  for (let sent = record.sends[0]; sent < record.sends[1]; sent++) messages.push(sent);
  const more = messages.length - OFFERED;
  return (
    <div
      className="timeline__facts timeline__facts--chosen"
      role="group"
      aria-label={placeWords(speech, event)}
    >
      <p className="timeline__said">
        {placeWords(speech, event)} <span className="timeline__aside">{t('timeline.lit')}</span>
      </p>
      {messages.slice(0, OFFERED).map((sent) => {
        const { from, to } = speech.run.trace.sent(sent);
        const words = t('timeline.theMessage', { word: messageWord(speech, sent), from, to });
        return (
          <Press
            key={sent}
            className="timeline__message"
            label={words}
            onPress={() => chooseMessage(app, sent)}
          >
            {words}
          </Press>
        );
      })}
      {more > 0 && <span className="timeline__aside">{t('timeline.more', { count: more })}</span>}
      <LetGo driver={driver} />
    </div>
  );
}

/** Describes the selected message from send to delivery or loss. */
function MessageFacts({ driver, speech, sent }: Chosen & { readonly sent: number }): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { sentBy, endedBy, name } = speech.run.trace.sent(sent);
  const go = (event: number) => () => {
    const lane = laneOf(driver, event);
    chooseEvent(app, driver, event, lane ?? 0);
    chooseMessage(app, sent);
  };
  const fields = messageFields(speech, sent).join(', ');
  return (
    <div className="timeline__facts timeline__facts--chosen" role="group" aria-label={name}>
      <p className="timeline__said">
        {messageLine(speech, sent)}{' '}
        <span className="timeline__aside" data-tip={fields}>
          {name}
          {fields === '' ? '' : `: ${fields}`}
        </span>
      </p>
      <Press label={t('timeline.toSend')} icon={ArrowLeftToLine} onPress={go(sentBy)}>
        <span className="timeline__wide">{t('timeline.toSend')}</span>
      </Press>
      {endedBy >= 0 && (
        <Press label={t('timeline.toEnd')} icon={ArrowRightToLine} onPress={go(endedBy)}>
          <span className="timeline__wide">{t('timeline.toEnd')}</span>
        </Press>
      )}
      <Press label={t('timeline.follow')} icon={Crosshair} onPress={() => followMessage(app, sent)}>
        <span className="timeline__wide">{t('timeline.follow')}</span>
      </Press>
      <LetGo driver={driver} />
    </div>
  );
}

function LetGo({ driver }: FactsProps): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  return (
    <Press
      label={t('timeline.letGo')}
      icon={X}
      iconSize={18}
      onPress={() => {
        letGo(app);
        driver.repaint();
      }}
    />
  );
}
