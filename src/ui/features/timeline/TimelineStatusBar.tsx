/**
 * Describes the hovered or selected item in the timeline, with its actions. The bar has a fixed
 * height, so that the layout does not shift.
 */
import { ArrowLeftToLine, ArrowRightToLine, Crosshair, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { getKeyEvents } from '../../../narration/key-events/keyEventList';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { Button } from '../../components/Button';
import {
  selectTimelineEvent,
  selectTimelineMessage,
  playUntilMessageArrives,
  getEventTimelineLane,
  clearOneTimelineSelection,
} from './timelineActions';
import type { TimelineController } from './timelineController';
import type { TimelineTextContext } from './timelineDescriptions';
import {
  describeMessageOutcome,
  formatMessageFields,
  describeEventWithTime,
  useTimelineTextContext,
} from './timelineDescriptions';

const MAX_MESSAGE_BUTTONS = 3;

interface StatusBarProps {
  readonly driver: TimelineController;
}

export function TimelineStatusBar({ driver }: StatusBarProps): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const pointed = useStore(stores.timeline, (state) => state.pointed);
  const event = useStore(stores.timeline, (state) => state.event);
  const dense = useStore(stores.timeline, (state) => state.dense);
  const keyed = useStore(stores.timeline, (state) => state.hasKeyboardFocus);
  const message = useStore(stores.selection, (state) => state.message);
  useSessionTick();
  const context = useTimelineTextContext(driver.kinds);
  const { trace } = session;
  const isMark = pointed?.on === 'mark';
  const keyEvent = isMark
    ? getKeyEvents(session).all.find((one) => one.event === pointed.event)
    : undefined;
  if (keyEvent !== undefined) return <StatusText>{context.say(keyEvent.phrase)}</StatusText>;
  if (pointed?.on === 'message' && pointed.sent < trace.sends) {
    return <StatusText>{describeMessage(context, pointed.sent)}</StatusText>;
  }
  if (pointed?.on === 'event' && pointed.event < trace.length) {
    return <StatusText>{describeEventWithTime(context, pointed.event)}</StatusText>;
  }
  if (event !== null && event.event < trace.length) {
    return <SelectedEventDetails driver={driver} context={context} event={event.event} />;
  }
  if (message !== null && message < trace.sends) {
    return <SelectedMessageDetails driver={driver} context={context} sent={message} />;
  }
  const isTouch = window.matchMedia('(pointer: coarse), (width < 640px)').matches;
  const hint = isTouch ? 'timeline.hintTouch' : 'timeline.hint';
  return (
    <StatusText>{t(keyed ? 'timeline.hintKeys' : dense ? 'timeline.dense' : hint)}</StatusText>
  );
}

function nameMessage({ t, run, kinds }: TimelineTextContext, sent: number): string {
  const { from, to } = run.trace.sent(sent);
  return t('timeline.theMessage', { word: kinds.label(sent), from, to });
}

function describeMessage(context: TimelineTextContext, sent: number): string {
  return [nameMessage(context, sent), ...describeMessageOutcome(context, sent)].join(', ');
}

function StatusText({ children }: { readonly children: ReactNode }): ReactNode {
  return (
    <div className="row row--nowrap timeline__facts">
      <p className="timeline__said">{children}</p>
    </div>
  );
}

interface SelectionProps extends StatusBarProps {
  readonly context: TimelineTextContext;
}

/** Describes the selected event, with buttons for the messages that it handled and sent. */
function SelectedEventDetails({
  driver,
  context,
  event,
}: SelectionProps & { readonly event: number }): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const record = context.run.trace.event(event);
  const messages = record.message === null ? [] : [record.message];
  for (let sent = record.sends[0]; sent < record.sends[1]; sent++) messages.push(sent);
  const more = messages.length - MAX_MESSAGE_BUTTONS;
  return (
    <div
      className="row row--nowrap timeline__facts timeline__facts--chosen"
      role="group"
      aria-label={describeEventWithTime(context, event)}
    >
      <p className="timeline__said">
        {describeEventWithTime(context, event)}{' '}
        <span className="timeline__aside">{t('timeline.lit')}</span>
      </p>
      {messages.slice(0, MAX_MESSAGE_BUTTONS).map((sent) => {
        const words = nameMessage(context, sent);
        return (
          <Button
            key={sent}
            className="timeline__message"
            aria-label={words}
            onPress={() => selectTimelineMessage(app, sent)}
          >
            {words}
          </Button>
        );
      })}
      {more > 0 && <span className="timeline__aside">{t('timeline.more', { count: more })}</span>}
      <ClearSelectionButton driver={driver} />
    </div>
  );
}

/** Describes the selected message from send to delivery or loss. */
function SelectedMessageDetails({
  driver,
  context,
  sent,
}: SelectionProps & { readonly sent: number }): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { sentBy, endedBy, name } = context.run.trace.sent(sent);
  const go = (event: number) => () => {
    const lane = getEventTimelineLane(driver, event);
    selectTimelineEvent(app, driver, event, lane ?? 0);
    selectTimelineMessage(app, sent);
  };
  const fields = formatMessageFields(context, sent).join(', ');
  return (
    <div
      className="row row--nowrap timeline__facts timeline__facts--chosen"
      role="group"
      aria-label={name}
    >
      <p className="timeline__said">
        {describeMessage(context, sent)}{' '}
        <span className="timeline__aside" data-tip={fields}>
          {name}
          {fields === '' ? '' : `: ${fields}`}
        </span>
      </p>
      <Button label={t('timeline.toSend')} icon={ArrowLeftToLine} onPress={go(sentBy)}>
        <span className="timeline__wide">{t('timeline.toSend')}</span>
      </Button>
      {endedBy >= 0 && (
        <Button label={t('timeline.toEnd')} icon={ArrowRightToLine} onPress={go(endedBy)}>
          <span className="timeline__wide">{t('timeline.toEnd')}</span>
        </Button>
      )}
      <Button
        label={t('timeline.follow')}
        icon={Crosshair}
        onPress={() => playUntilMessageArrives(app, sent)}
      >
        <span className="timeline__wide">{t('timeline.follow')}</span>
      </Button>
      <ClearSelectionButton driver={driver} />
    </div>
  );
}

function ClearSelectionButton({ driver }: StatusBarProps): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  return (
    <Button
      label={t('timeline.letGo')}
      icon={X}
      iconSize={18}
      onPress={() => {
        clearOneTimelineSelection(app);
        driver.repaint();
      }}
    />
  );
}
