/**
 * Shows whether and when the open run meets a goal. It is reevaluated whenever the run grows or
 * changes.
 */
import { Check, CircleDashed } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Goal } from '../../../scenario/types';
import type { Judgement } from '../../../session/goals';
import type { Playhead } from '../../../session/types';
import { useApp, useTick } from '../../state/context/app';
import { Press } from '../../components/Press';
import { instant, number } from '../../../i18n/format';
import type { Search } from './search';
import { searchFor } from './search';

/** The longest wall-clock time that one search slice may block the page. */
const BUSY_MS = 8;
const EVENTS_FIRST = 64;

interface Found {
  readonly search: Search;
  readonly judgement: Judgement;
}

/** Returns null while the search is in progress. */
function useJudgement(goal: Goal, from: Playhead): Judgement | null {
  const { session } = useApp();
  useTick();
  const { revision, frontier } = session;
  const { event, us } = from;
  // Compare goals by value, because each render may pass a new object.
  const said = JSON.stringify(goal);
  const [search, setSearch] = useState<Search | null>(null);
  const [found, setFound] = useState<Found | null>(null);
  useEffect(() => {
    setSearch(searchFor(JSON.parse(said) as Goal, { event, us }));
  }, [said, event, us, revision]);
  useEffect(() => {
    if (search === null) return undefined;
    let later = 0;
    let events = EVENTS_FIRST;
    const look = (): void => {
      const startMs = performance.now();
      for (let spentMs = 0; spentMs < BUSY_MS;) {
        const judgement = search.goOn(session, events);
        if (judgement !== null) return setFound({ search, judgement });
        const nowMs = performance.now() - startMs;
        if (nowMs - spentMs < BUSY_MS / 4) events *= 2;
        spentMs = nowMs;
      }
      later = window.setTimeout(look);
    };
    look();
    return () => window.clearTimeout(later);
  }, [search, session, frontier.event, frontier.us]);
  return found !== null && found.search === search ? found.judgement : null;
}

interface Props {
  readonly goal: Goal;
  readonly from: Playhead;
}

export function Verdict({ goal, from }: Props): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const { frontier } = session;
  const isEarly = frontier.event < from.event || frontier.us < from.us;
  return (
    <div className="goal__verdict" role="status">
      {isEarly ? t('goal.early') : <Judged goal={goal} from={from} />}
    </div>
  );
}

function Judged({ goal, from }: Props): ReactNode {
  const { t, i18n } = useTranslation();
  const { session, controls } = useApp();
  const judgement = useJudgement(goal, from);
  if (judgement === null) return t('goal.looking');
  const { met, at } = judgement;
  const Icon = met ? Check : CircleDashed;
  const words = { time: '', event: '' };
  if (at !== null) {
    words.time = instant(at.us, i18n.language);
    words.event = number(at.event, 0, i18n.language);
  }
  const go = (place: Playhead): void => {
    if (session.trace.countAt(place.us) === place.event) controls.seekUs(place.us);
    else controls.seekEvent(place.event);
  };
  return (
    <>
      <Icon size={20} aria-hidden />
      {at === null ? (
        t(met ? 'goal.soFar' : 'goal.no')
      ) : (
        <>
          <span>{t('goal.yes', words)}</span>
          <Press className="button--outlined" label={t('goal.yes.go')} onPress={() => go(at)}>
            {t('goal.yes.go')}
          </Press>
        </>
      )}
    </>
  );
}
