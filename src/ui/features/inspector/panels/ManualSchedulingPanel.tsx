/**
 * Lists all pending events, soonest first, so that the user can choose which happens next. Events
 * that are not on hold are marked, because they happen without being chosen.
 */
import { Hourglass } from 'lucide-react';
import type { KeyboardEvent, ReactNode } from 'react';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { HeldEventKind, PendingEvent } from '../../../../engine/protocol';
import { getActionShortcut } from '../../../state/actions/pageActions';
import { getMessageAppearance } from '../../../../drawing/messages/messageAppearance';
import { formatMessageLabel } from '../../../../narration/formatMessageName';
import { useApp, useSessionTick } from '../../../state/context/appContext';
import { Button } from '../../../components/Button';
import { getAlgorithmI18nNamespace, useTimeFormatter } from '../../../../i18n/initTranslations';
import { chooseNextEvent } from '../../../state/actions/runChosenPendingEvent';
import type { RunStores } from '../../../state/stores/createRunStores';
import '../../../components/listRow.css';
import './manualScheduling.css';

const KINDS: readonly HeldEventKind[] = ['messages', 'timers', 'writes'];
/** The maximum number of pending events listed. Any more are shown only as a count. */
const MAX_ROWS = 120;

export function ManualSchedulingPanel(): ReactNode {
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const { session, controls } = useApp();
  useSessionTick();
  const { holding } = session.world;
  const all = session.pending();
  if (holding.length === 0) {
    return (
      <div className="column choosing">
        <p>{t('choosing.off')}</p>
        <Button variant="primary" onPress={() => controls.hold()}>
          {t('button.hold')}
        </Button>
      </div>
    );
  }
  return (
    <div className="column choosing">
      <p className="row row--nowrap muted choosing__held" role="status">
        <Hourglass size={16} aria-hidden />
        <span>{t('choosing.held', { time: times.instant(session.playhead.us) })}</span>
      </p>
      <HeldKindToggles held={holding} />
      {all.length === 0 ? (
        <p className="muted">{t('choosing.nothing')}</p>
      ) : (
        <PendingList all={all} />
      )}
      {all.length > MAX_ROWS && (
        <p className="muted">{t('choosing.more', { count: all.length - MAX_ROWS })}</p>
      )}
      <div className="choosing__foot">
        <Button variant="outlined" shortcut={getActionShortcut('hold')} onPress={controls.unhold}>
          {t('choosing.leave')}
        </Button>
      </div>
    </div>
  );
}

/** Toggle buttons that put messages, timers and disk writes on hold separately. */
function HeldKindToggles({ held }: { readonly held: readonly HeldEventKind[] }): ReactNode {
  const { t } = useTranslation();
  const { controls } = useApp();
  const toggle = (kind: HeldEventKind): void => {
    const next = KINDS.filter((one) => held.includes(one) !== (one === kind));
    if (next.length === 0) controls.unhold();
    else controls.hold(next);
  };
  return (
    <div className="row row--tight" role="group" aria-label={t('choosing.kinds')}>
      {KINDS.map((kind) => (
        <Button
          key={kind}
          className="choosing__kind"
          pressed={held.includes(kind)}
          onPress={() => toggle(kind)}
        >
          {t(`choosing.kind.${kind}`)}
        </Button>
      ))}
    </div>
  );
}

/** A stable React key for a pending event. */
function getPendingKey(pending: PendingEvent): string {
  switch (pending.what) {
    case 'message':
      return pending.flight.name;
    case 'timer':
      return `${pending.node} ${pending.timer.name} ${pending.timer.key}`;
    case 'write':
      return `${pending.node} write`;
  }
}

const STEPS: { readonly [key: string]: number } = { ArrowDown: 1, ArrowUp: -1 };

function highlightPending(stores: RunStores, pending: PendingEvent | undefined): void {
  const sent = pending?.what === 'message' ? pending.flight.sent : null;
  if (stores.selection.getState().pointed !== sent) stores.selection.setState({ pointed: sent });
}

function PendingList({ all }: { readonly all: readonly PendingEvent[] }): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const list = useRef<HTMLOListElement>(null);
  const [at, setAt] = useState(0);
  const shown = all.slice(0, MAX_ROWS);
  const current = Math.min(at, shown.length - 1);
  const focus = (index: number): void => {
    list.current?.querySelectorAll('button')[index]?.focus();
  };
  // Focus the first item when the list opens and after each choice, because the user will choose
  // again.
  const shouldFocus = useRef(true);
  useEffect(() => {
    if (shouldFocus.current) focus(0);
    shouldFocus.current = false;
  });
  useEffect(() => () => highlightPending(app.stores, undefined), [app]);
  const choose = (index: number): void => {
    const pending = shown[index];
    if (pending === undefined) return;
    shouldFocus.current = true;
    setAt(0);
    chooseNextEvent(app, pending);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return;
    const step = STEPS[event.key];
    if (step !== undefined) focus(Math.max(0, Math.min(shown.length - 1, current + step)));
    else if (event.key === 'Home') focus(0);
    else if (event.key === 'End') focus(shown.length - 1);
    else if (/^[1-9]$/.test(event.key)) choose(Number(event.key) - 1);
    else return;
    event.preventDefault();
  };
  return (
    <ol
      ref={list}
      className="choosing__list"
      aria-label={t('choosing.list')}
      onKeyDown={onKeyDown}
      onPointerLeave={() => highlightPending(app.stores, undefined)}
    >
      {shown.map((pending, index) => (
        <li key={getPendingKey(pending)}>
          <button
            type="button"
            className={pending.held ? 'list-row choosing__line' : 'list-row choosing__line is-free'}
            tabIndex={index === current ? 0 : -1}
            onFocus={() => {
              setAt(index);
              highlightPending(app.stores, pending);
            }}
            onPointerEnter={() => highlightPending(app.stores, pending)}
            onClick={() => choose(index)}
          >
            <span className="mono muted" aria-hidden>
              {index < 9 ? index + 1 : ''}
            </span>
            <PendingLabel pending={pending} />
            <DueTime pending={pending} />
          </button>
        </li>
      ))}
    </ol>
  );
}

/** Names the pending event and its nodes. */
function PendingLabel({ pending }: { readonly pending: PendingEvent }): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const { presentation } = session.algorithm;
  const ns = getAlgorithmI18nNamespace(session.algorithm);
  if (pending.what === 'message') {
    const { from, to, message } = pending.flight;
    return (
      <span className="row choosing__what">
        <span className="strong choosing__name">
          {formatMessageLabel(getMessageAppearance(session, message))}
        </span>
        <span className="choosing__who">{t('choosing.way', { from, to })}</span>
      </span>
    );
  }
  const name =
    pending.what === 'write'
      ? t('choosing.write')
      : formatTimer(pending.timer.name, pending.timer.key);
  function formatTimer(timer: string, key: string): string {
    const wait = presentation.waits[timer];
    const word = wait === undefined ? timer : t(wait.word, { ns });
    return key === '' ? word : `${word} ${key}`;
  }
  return (
    <span className="row choosing__what">
      <span className="strong choosing__name">{name}</span>
      <span className="choosing__who">{t('choosing.at', { node: pending.node })}</span>
    </span>
  );
}

/** Shows when the event is due, relative to the playhead. */
function DueTime({ pending }: { readonly pending: PendingEvent }): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const leftUs = pending.dueUs - session.playhead.us;
  const ms = Math.round(Math.abs(leftUs) / 100) / 10;
  const overdue = leftUs < 0;
  return (
    <span className={overdue ? 'note choosing__when is-overdue' : 'note choosing__when'}>
      {overdue ? t('choosing.overdue', { ms }) : t('choosing.due', { ms })}
      {!pending.held && <span className="choosing__free">{t('choosing.free')}</span>}
    </span>
  );
}
