/** Lists what one more fault would have done to the election. Choosing a row shows that run. */
import { ArrowLeft, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useId, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { endingsTexts } from '../../../i18n/en/endings';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import type { Ending } from './findEndings';
import { MAX_RUNS, getHarm } from './findEndings';
import { Button } from '../../components/Button';
import { useApp } from '../../state/context/appContext';
import { TextWithNames } from '../glossary/TextWithNames';
import { chooseEnding, restoreOriginal } from './chooseEnding';
import { EndingBar, EndingResult } from './EndingResult';
import type { Sweep } from './endingsStore';
import { findChoice, getLetter, isAlarming } from './endingsStore';
import { useSweep } from './useSweep';
import './endings.css';

registerUiTranslations(endingsTexts);

function Notes({ sweep: { rows, counts, original } }: { readonly sweep: Sweep }): ReactNode {
  const { t } = useTranslation();
  const { presentation } = useApp().session.algorithm;
  const { harmless, unlisted, untried } = counts;
  const hasLoss = rows.some(({ sent }) => sent !== undefined);
  const key = hasLoss || unlisted + untried > 0 ? 'endings.harmless' : 'endings.allHarmless';
  const notes = [
    hasLoss && presentation.assumesNoLoss && t('endings.assumption'),
    unlisted > 0 && t('endings.unlisted', { count: unlisted }),
    harmless > 0 &&
      t(original.result.kind === 'leader' ? key : 'endings.unchanged', { count: harmless }),
    untried > 0 && t('endings.untried', { max: MAX_RUNS, count: untried }),
  ];
  return <p className="endings__note">{notes.filter(Boolean).join(' ')}</p>;
}

/** Without an `ending`, the row is the original run. */
function Row({ sweep, ending }: { readonly sweep: Sweep; readonly ending?: Ending }): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const chosen = findChoice(app.session)?.ending;
  const trial = ending?.trial ?? sweep.original;
  const count = (ending?.messages.length ?? 0) - 1;
  return (
    <li>
      <button
        type="button"
        className="endings__row"
        data-original={!ending || undefined}
        data-alarm={(ending && isAlarming(ending)) || undefined}
        aria-current={ending === chosen}
        onClick={() => (ending ? chooseEnding(app, sweep, ending) : restoreOriginal(app))}
      >
        {!ending && chosen && <ArrowLeft size="1.1em" aria-hidden />}
        {ending && <b className="endings__letter">{getLetter(sweep.rows.indexOf(ending))}</b>}{' '}
        <span className="endings__cause">
          <TextWithNames text={ending?.cause ?? t(chosen ? 'endings.back' : 'endings.original')} />{' '}
          {count > 0 && <small>{t('endings.similar', { count })}</small>}
          <span className="visually-hidden">. </span>
        </span>
        <EndingBar trial={trial} endings={sweep} />
        <EndingResult trial={trial} harm={ending?.harm ?? getHarm(trial, trial)} />
      </button>
    </li>
  );
}

/** With `onClose`, the list has a title bar. Without it, the panel around the list has one. */
export function EndingsList({ onClose }: { readonly onClose?: () => void }): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const titleId = useId();
  const root = useRef<HTMLElement>(null);
  const found = useSweep();
  const sweep = found === 'none' ? null : found;
  // The button that opened the list is gone, and a branch renders the list anew.
  useEffect(() => {
    if (document.activeElement !== document.body) return;
    const current = root.current?.querySelector<HTMLElement>('[aria-current=true]');
    (current ?? root.current)?.focus({ preventScroll: true });
  }, []);
  return (
    <section ref={root} className="endings" tabIndex={-1} aria-labelledby={titleId}>
      <header>
        <h3 id={titleId} className={onClose ? undefined : 'visually-hidden'}>
          {t('endings.title')}
        </h3>
        <p role="status" data-has-rows={sweep !== null}>
          {found === null && t('endings.trying')}
          {found === 'none' &&
            t(session.world.holding.length > 0 ? 'endings.held' : 'endings.none')}
          {sweep && t('endings.tried', { count: sweep.counts.tried })}{' '}
          {sweep?.rows[0] && t('endings.choose')}
        </p>
        {onClose && <Button label={t('endings.close')} icon={X} iconSize={16} onPress={onClose} />}
      </header>
      {sweep && (
        <ul className="endings__rows">
          <Row sweep={sweep} />
          {sweep.rows.map((ending, at) => (
            <Row key={at} sweep={sweep} ending={ending} />
          ))}
        </ul>
      )}
      {sweep && <Notes sweep={sweep} />}
    </section>
  );
}
