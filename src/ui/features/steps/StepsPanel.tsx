/** The Steps tab: a sequence diagram with a row for each step, and a card that explains one event. */
import { ArrowLeft, ListFilter } from 'lucide-react';
import type { ReactNode } from 'react';
import { useCallback, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { getPlacedComments } from '../../../comments/placeComments';
import { stepsTexts } from '../../../i18n/en/steps';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { getRoundEndUs, getRoundNumber, hasRounds } from '../../../narration/rounds/rounds';
import { findStepEvent } from '../../../narration/steps/stepEvents';
import { cutStep, findStepAt } from '../../../narration/steps/stepList';
import type { RunStep } from '../../../narration/steps/stepList';
import { Button } from '../../components/Button';
import { createLazyComponent } from '../../components/createLazyComponent';
import { LazyBoundary } from '../../components/LazyBoundary';
import { useApp, useSessionTick, useGuide } from '../../state/context/appContext';
import type { App } from '../../state/context/appContext';
import { NO_STEP_FILTER, getStepOptions, requestStepsFocus } from '../../state/stores/stepsStore';
import { isAtOutcome } from '../caption/chapterEnd';
import { CommentCard } from '../comments/CommentCard';
import { reachLastCommand } from '../fault-editor/editFaults';
import { FaultCard } from '../fault-editor/FaultCard';
import { AllRules } from '../step-card/AllRules';
import { StepCard } from '../step-card/StepCard';
import { MessageMenu } from './MessageMenu';
import type { OpenMessage } from './MessageMenu';
import { NodeHeads } from './NodeHeads';
import { OutcomeCard } from './OutcomeContent';
import { StepFigure } from './StepFigure';
import { StepFilterBar } from './StepFilterBar';
import { useEndings } from './useEndings';
import { useRequestedFocus } from './useRequestedFocus';
import '../../../styles/stepDiagram.css';
import './steps.css';

registerUiTranslations(stepsTexts);

const LazyEndingsList = createLazyComponent(
  async () => (await import('../endings/EndingsList')).EndingsList,
);

/** Returns the event on the card and its step. During playback and at the end of a round, the card passes over routine events. */
function useFocus(until: number): { readonly event: number | null; readonly step: RunStep | null } {
  const app = useApp();
  const { session, stores } = app;
  const { revision, playhead } = session;
  const { everyEvent } = getStepOptions(app);
  const isMoving = useStore(stores.player, ({ playing, moving }) => playing || moving);
  const skipsRoutine =
    isMoving || (hasRounds(session) && playhead.us === getRoundEndUs(getRoundNumber(playhead.us)));
  const event =
    skipsRoutine && !everyEvent
      ? findStepEvent(session, playhead.event - 1, -1)
      : playhead.event - 1;
  const whole = useMemo(() => {
    void revision;
    const step = findStepAt(session, event + 1, { everyEvent });
    return step?.events.includes(event) ? step : null;
  }, [session, revision, event, everyEvent]);
  const end = Math.min(until, whole?.until ?? 0);
  const step = useMemo(() => whole && cutStep(session, whole, end), [session, whole, end]);
  return { event: event < 0 ? null : event, step };
}

/** Simulates up to the last command or comment, and returns the event count after it. */
function reachLastEditable(app: App): number {
  const last = getPlacedComments(app.session).at(-1);
  if (last !== undefined) app.session.computeTo(last.us, Infinity);
  return Math.max(reachLastCommand(app), last?.until ?? 0);
}

export function StepsPanel(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { session, stores, controls } = app;
  useSessionTick();
  const { filter, editedCommand, editedComment } = useStore(stores.steps);
  useGuide(({ hidesOutcomes }) => hidesOutcomes);
  const isPresented = useGuide(({ isProjected }) => isProjected);
  const hidesFuture =
    useGuide(({ countShownEvents }) => countShownEvents)(session) <= session.playhead.event;
  const isEditing = editedCommand !== null || editedComment !== null;
  // A reopened demo would look as if its faults and comments were gone.
  const showsAll = isEditing || (session.savedAs !== null && !hidesFuture);
  const reached = Math.max(session.furthestPlayed, showsAll ? reachLastEditable(app) : 0);
  const until = hidesFuture ? session.playhead.event : reached;
  const { event, step } = useFocus(until);
  const [isFilterOpen, setFilterOpen] = useState(filter !== NO_STEP_FILTER);
  const root = useRequestedFocus();
  const endings = useEndings();
  const closeEndings = (): void => {
    endings.close();
    requestStepsFocus(stores.steps);
  };
  const [showsRules, setShowsRules] = useState(false);
  const [opened, setOpened] = useState<(OpenMessage & { readonly revision: number }) | null>(null);
  const message = opened?.revision === session.revision ? opened : null;
  const showRules = useCallback(() => setShowsRules((shows) => !shows), []);
  const openMessage = useCallback(
    (sent: number, anchor: Element) => {
      controls.pause();
      setOpened({ sent, anchor, revision: session.revision });
    },
    [controls, session],
  );
  // A filter that is out of sight would look like missing steps.
  const toggleFilter = (): void => {
    stores.steps.setState({ filter: NO_STEP_FILTER });
    setFilterOpen(!isFilterOpen);
  };
  return (
    <div
      ref={root}
      tabIndex={-1}
      className="steps"
      data-many-lanes={session.world.ids.length > 6}
      data-editing={isEditing || undefined}
      data-steps
    >
      <div className="steps__head">
        {!showsRules && <NodeHeads />}
        <Button
          className="steps__filter-button"
          label={t('steps.filter')}
          icon={ListFilter}
          iconSize={18}
          expanded={isFilterOpen}
          onPress={toggleFilter}
        />
      </div>
      {isFilterOpen && <StepFilterBar />}
      {showsRules ? (
        <div className="steps__rules" tabIndex={0}>
          <Button icon={ArrowLeft} autoFocus onPress={showRules}>
            {t('steps.backToRows')}
          </Button>
          <AllRules event={event} />
        </div>
      ) : (
        <StepFigure
          until={until}
          focusEvent={event}
          isPresented={isPresented}
          fadesLater={!isEditing}
          picked={message?.sent ?? null}
          onOpenMessage={openMessage}
        />
      )}
      {(isEditing || !isPresented) && (
        <div className="steps__card" data-endings={(endings.isOpen && !isEditing) || undefined}>
          {editedCommand !== null ? (
            <FaultCard edited={editedCommand} />
          ) : editedComment !== null ? (
            <CommentCard key={JSON.stringify(editedComment)} edited={editedComment} />
          ) : endings.isOpen ? (
            <LazyBoundary>
              <LazyEndingsList onClose={closeEndings} />
            </LazyBoundary>
          ) : isAtOutcome(app) ? (
            <OutcomeCard onShowEndings={endings.open} />
          ) : (
            <StepCard
              event={event}
              step={step}
              onShowRules={showRules}
              onOpenMessage={openMessage}
            />
          )}
        </div>
      )}
      {message && <MessageMenu {...message} onClose={() => setOpened(null)} />}
    </div>
  );
}
