/**
 * Lists all pending events, soonest first, so that the user can choose the next one by click, arrow
 * keys or digit. Events that are not held are marked, because they happen on their own first.
 */
import { Hourglass } from 'lucide-react';
import type { KeyboardEvent, ReactNode } from 'react';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Pending } from '../../../engine/protocol';
import type { HeldKind } from '../../../scenario/types';
import { shortcut } from '../../state/actions/pageActs';
import { looksOf } from '../../../scene/messageLooks';
import { formatMessageLabel } from '../../../narration/messageName';
import { useApp, useTick } from '../../state/context/app';
import { Press } from '../../components/Press';
import { instant, number } from '../../../i18n/format';
import { spaceOf } from '../../../i18n/words';
import { chooseNext } from '../../state/actions/choosing';
import type { Stores } from '../../state/stores/stores';
import './choosing.css';

const KINDS: readonly HeldKind[] = ['messages', 'timers', 'writes'];
/** Further pending events, as in a message storm, are only counted. */
const MOST = 120;

export function ChoosingHead(): ReactNode {
  const { stores } = useApp();
  const { t } = useTranslation();
  return (
    <>
      <h2 className="choosing__title">{t('choosing.title')}</h2>
      <Press label={t('choosing.details')} onPress={() => stores.view.setState({ panel: 'why' })}>
        {t('panel.why')}
      </Press>
    </>
  );
}

export function ChoosingPanel(): ReactNode {
  const { t, i18n } = useTranslation();
  const { session, controls } = useApp();
  useTick();
  const { holding } = session.world;
  const all = session.pending();
  if (holding.length === 0) {
    return (
      <div className="choosing">
        <p>{t('choosing.off')}</p>
        <Press
          className="button--strong"
          label={t('choosing.take')}
          onPress={() => controls.hold()}
        >
          {t('choosing.take')}
        </Press>
      </div>
    );
  }
  return (
    <div className="choosing">
      <p className="choosing__held" role="status">
        <Hourglass size={16} aria-hidden />
        <span>{t('choosing.held', { time: instant(session.playhead.us, i18n.language) })}</span>
      </p>
      <Kinds held={holding} />
      {all.length === 0 ? (
        <p className="choosing__more">{t('choosing.nothing')}</p>
      ) : (
        <Lines all={all} />
      )}
      {all.length > MOST && (
        <p className="choosing__more">{t('choosing.more', { count: all.length - MOST })}</p>
      )}
      <div className="choosing__foot">
        <Press
          className="button--outlined"
          label={t('choosing.leave')}
          shortcut={shortcut('hold')}
          onPress={controls.unhold}
        >
          {t('choosing.leave')}
        </Press>
      </div>
    </div>
  );
}

/** Toggles the hold separately for messages, timers and disk writes. */
function Kinds({ held }: { readonly held: readonly HeldKind[] }): ReactNode {
  const { t } = useTranslation();
  const { controls } = useApp();
  const turn = (kind: HeldKind): void => {
    const next = KINDS.filter((one) => held.includes(one) !== (one === kind));
    if (next.length === 0) controls.unhold();
    else controls.hold(next);
  };
  return (
    <div className="choosing__kinds" role="group" aria-label={t('choosing.kinds')}>
      {KINDS.map((kind) => (
        <Press
          key={kind}
          className="choosing__kind"
          label={t(`choosing.kind.${kind}`)}
          pressed={held.includes(kind)}
          onPress={() => turn(kind)}
        >
          {t(`choosing.kind.${kind}`)}
        </Press>
      ))}
    </div>
  );
}

/** A stable React key for a pending event. */
function idOf(pending: Pending): string {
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

function point(stores: Stores, pending: Pending | undefined): void {
  const sent = pending?.what === 'message' ? pending.flight.sent : null;
  if (stores.selection.getState().pointed !== sent) stores.selection.setState({ pointed: sent });
}

function Lines({ all }: { readonly all: readonly Pending[] }): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const list = useRef<HTMLOListElement>(null);
  const [at, setAt] = useState(0);
  const shown = all.slice(0, MOST);
  const current = Math.min(at, shown.length - 1);
  const focus = (index: number): void => {
    list.current?.querySelectorAll('button')[index]?.focus();
  };
  // Focus the first item when the list opens and after each choice, because the user will choose
  // again.
  const wanted = useRef(true);
  useEffect(() => {
    if (wanted.current) focus(0);
    wanted.current = false;
  });
  useEffect(() => () => point(app.stores, undefined), [app]);
  const choose = (index: number): void => {
    const pending = shown[index];
    if (pending === undefined) return;
    wanted.current = true;
    setAt(0);
    chooseNext(app, pending);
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
      onPointerLeave={() => point(app.stores, undefined)}
    >
      {shown.map((pending, index) => (
        <li key={idOf(pending)}>
          <button
            type="button"
            className={pending.held ? 'choosing__line' : 'choosing__line is-free'}
            tabIndex={index === current ? 0 : -1}
            onFocus={() => {
              setAt(index);
              point(app.stores, pending);
            }}
            onPointerEnter={() => point(app.stores, pending)}
            onClick={() => choose(index)}
          >
            <span className="choosing__digit" aria-hidden>
              {index < 9 ? index + 1 : ''}
            </span>
            <What pending={pending} />
            <When pending={pending} />
          </button>
        </li>
      ))}
    </ol>
  );
}

/** Names the pending event and its nodes. */
function What({ pending }: { readonly pending: Pending }): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const { face } = session.algorithm;
  const ns = spaceOf(session.algorithm);
  if (pending.what === 'message') {
    const { from, to, message } = pending.flight;
    return (
      <span className="choosing__what">
        <span className="choosing__name">{formatMessageLabel(looksOf(session, message))}</span>
        <span className="choosing__who">{t('choosing.way', { from, to })}</span>
      </span>
    );
  }
  const name =
    pending.what === 'write'
      ? t('choosing.write')
      : timerWords(pending.timer.name, pending.timer.key);
  function timerWords(timer: string, key: string): string {
    const wait = face.waits[timer];
    const word = wait === undefined ? timer : t(wait.word, { ns });
    return key === '' ? word : `${word} ${key}`;
  }
  return (
    <span className="choosing__what">
      <span className="choosing__name">{name}</span>
      <span className="choosing__who">{t('choosing.at', { node: pending.node })}</span>
    </span>
  );
}

/** Shows when the event is due, relative to the playhead. */
function When({ pending }: { readonly pending: Pending }): ReactNode {
  const { t, i18n } = useTranslation();
  const { session } = useApp();
  const leftUs = pending.dueUs - session.playhead.us;
  const ms = number(Math.abs(leftUs) / 1000, 1, i18n.language);
  const overdue = leftUs < 0;
  return (
    <span className={overdue ? 'choosing__when is-overdue' : 'choosing__when'}>
      {overdue ? t('choosing.overdue', { ms }) : t('choosing.due', { ms })}
      {!pending.held && <span className="choosing__free">{t('choosing.free')}</span>}
    </span>
  );
}
