/** Sections of the Node panel for a node's timers, inbox and clock. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { NodeView, Micros } from '../../../engine/protocol';
import { useApp } from '../../state/context/app';
import { instant, number } from '../../../i18n/format';
import { useNames } from './names';

/** Further inbox messages are only counted. */
const NAMED = 6;

interface OfNode {
  readonly node: NodeView;
}

/** Converts a true duration to a clock that runs `ppm` parts per million fast. */
function onClock(us: Micros, ppm: number): Micros {
  return us + (us * ppm) / 1_000_000;
}

export function NodeTimers({ node }: OfNode): ReactNode {
  const { t, i18n } = useTranslation();
  const { session } = useApp();
  const names = useNames();
  const { us } = session.playhead;
  const { ppm } = node.clock;
  const time = (span: Micros): string => instant(onClock(span, ppm), i18n.language);
  return (
    <section>
      <h3>{t(ppm === 0 ? 'node.timers' : 'node.timersOwn')}</h3>
      {node.timers.length === 0 && <p className="node__aside">{t('node.noTimers')}</p>}
      <dl className="timers">
        {node.timers.map(({ name, key, setUs, dueUs }) => {
          const values = { left: time(Math.abs(dueUs - us)), whole: time(dueUs - setUs) };
          return (
            <div key={`${name} ${key}`}>
              <dt>{[names.timer(name), key].join(' ').trim()}</dt>
              <dd>{t(dueUs < us ? 'node.overdue' : 'node.left', values)}</dd>
            </div>
          );
        })}
      </dl>
    </section>
  );
}

export function NodeInbox({ node }: OfNode): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const names = useNames();
  const waiting = session.flights().filter((one) => one.waiting && one.to === node.id);
  // The inbox also holds timers that fired and disk writes that completed while the node was paused
  // or busy.
  const others = Math.max(0, node.inbox - waiting.length);
  const more = Math.max(0, waiting.length - NAMED) + others;
  return (
    <section>
      <h3>{t('node.inbox')}</h3>
      {node.inbox === 0 && <p className="node__aside">{t('node.inboxEmpty')}</p>}
      {node.inbox > 0 && (
        <>
          <p className="node__aside">{t('node.inboxCount', { count: node.inbox })}</p>
          <ol className="node__inbox">
            {waiting.slice(0, NAMED).map(({ sent, from, message }) => (
              <li key={sent}>{t('node.inboxOne', { message: names.message(message), from })}</li>
            ))}
            {more > 0 && <li>{t('node.inboxMore', { count: more })}</li>}
          </ol>
        </>
      )}
    </section>
  );
}

/** Shows the node's local clock if it differs from true time. */
export function NodeClock({ node }: OfNode): ReactNode {
  const { t, i18n } = useTranslation();
  const { session } = useApp();
  const { wallUs, ppm } = node.clock;
  const offUs = wallUs - session.playhead.us;
  if (offUs === 0 && ppm === 0) return null;
  const time = (us: Micros): string => instant(us, i18n.language);
  const way = offUs > 0 ? 'node.clock.ahead' : 'node.clock.behind';
  const pace = ppm > 0 ? 'node.clock.fast' : 'node.clock.slow';
  const percent = number(Math.abs(ppm) / 10_000, 4, i18n.language);
  return (
    <p className="node__aside">
      {t('node.clock', {
        time: time(wallUs),
        off: offUs === 0 ? '' : t(way, { time: time(Math.abs(offUs)) }),
        rate: ppm === 0 ? '' : t(pace, { percent }),
      })}
    </p>
  );
}
