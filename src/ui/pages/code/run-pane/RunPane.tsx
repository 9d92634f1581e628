/** The right pane of the Code page: the program's run, its state, steps and output, and playback. */
import { CirclePlay, Maximize2 } from 'lucide-react';
import type { ComponentType, ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { detailsPanelTexts } from '../../../../i18n/en/detailsPanel';
import { registerUiTranslations } from '../../../../i18n/initTranslations';
import { Button } from '../../../components/Button';
import { SectionBoundary } from '../../../components/ErrorBoundary';
import { LazyBoundary } from '../../../components/LazyBoundary';
import { TabList, TabPanel, Tabs } from '../../../components/Tabs';
import { isScormPackage } from '../../../lib/detectHosting';
import { closeDialogAndFocusCaption } from '../../../state/actions/closeDialog';
import { closeProgramEditor } from '../../../state/actions/editorActions';
import { useApp } from '../../../state/context/appContext';
import { requestStepsFocus } from '../../../state/stores/stepsStore';
import { NodeDetailsPanel } from '../../../features/inspector/node/NodeDetailsPanel';
import { codeLayoutStore, showRunTab } from '../actions/codeLayoutStore';
import { FailureSteps } from './FailureSteps';
import { useOpenedFailure } from '../actions/openFailure';
import { ProgramConsole } from './ProgramConsole';
import { runStore } from '../actions/runDraft';
import { StateChanges } from './StateChanges';
import '../../../features/inspector/panels/panels.css';
import './runPane.css';

registerUiTranslations(detailsPanelTexts);

/** The parts that Code shares with Simulate. */
export interface RunPaneProps {
  readonly cluster: ReactNode;
  /** The caption and the fault buttons. */
  readonly caption: ReactNode;
  readonly playback: ReactNode;
  readonly Steps: ComponentType;
  readonly Violation: ComponentType;
}

export function RunPane({ cluster, caption, playback, Steps, Violation }: RunPaneProps): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const selected = useStore(codeLayoutStore).runTab;
  const { isStarting } = useStore(runStore);
  const failure = useOpenedFailure();
  const isViolation = useStore(app.stores.view, ({ panel }) => panel === 'violation');
  const hasDialog = useStore(app.stores.time, ({ sheet }) => sheet !== null);
  // Without a program, the open run only supplies the settings for the first one.
  const hasRun = app.session.scenario.program !== undefined;
  const isExplained = selected === 'run' && (isViolation || failure?.cause !== undefined);
  const label = t('editor.pane.run');
  const panels = { state: NodeDetailsPanel, steps: Steps, console: ProgramConsole };
  const tabs = [
    { id: 'run', label: t(isViolation || failure ? 'editor.tab.failedRun' : 'editor.run') },
    ...Object.keys(panels).map((id) => ({ id, label: t(`editor.tab.${id}`) })),
  ];
  const openInSimulate = (): void => {
    closeProgramEditor(app);
    closeDialogAndFocusCaption();
  };
  const Panel = selected === 'run' ? null : panels[selected];
  const content = !hasRun ? (
    <p className="run-pane__empty">
      <CirclePlay size={40} strokeWidth={1.25} aria-hidden />
      {t(isStarting ? 'editor.running' : 'editor.runFirst')}
    </p>
  ) : Panel !== null ? (
    <LazyBoundary>
      <Panel />
    </LazyBoundary>
  ) : (
    <>
      <div className="run-pane__stage">{cluster}</div>
      {isViolation ? (
        <>
          <StateChanges />
          <div className="card run-pane__explanation" data-scrolls>
            <LazyBoundary>
              <Violation />
            </LazyBoundary>
          </div>
        </>
      ) : (
        failure?.cause && (
          <FailureSteps key={app.session.revision} failure={failure} cause={failure.cause} />
        )
      )}
    </>
  );
  return (
    <section
      className="code-pane run-pane"
      aria-label={label}
      data-explained={isExplained}
      data-failure-steps={isExplained && !isViolation}
      data-dialog={hasDialog}
      data-tab={selected}
      data-stage={hasRun && Panel === null}
    >
      <h2 className="visually-hidden">{label}</h2>
      <Tabs selected={selected} onSelect={showRunTab}>
        <div className="code-pane__head">
          <TabList
            label={label}
            tabs={tabs}
            onPointerPress={(id) => id === 'steps' && hasRun && requestStepsFocus(app.stores.steps)}
          />
          {!isScormPackage && (
            <Button
              label={t('editor.openInSimulate')}
              icon={Maximize2}
              iconSize={16}
              disabledReason={hasRun ? null : t('editor.runFirst')}
              onPress={openInSimulate}
            />
          )}
        </div>
        <TabPanel
          id={selected}
          className={Panel === null ? 'run-pane__run' : `panel__body panel__body--${selected}`}
        >
          <SectionBoundary name="panel">{content}</SectionBoundary>
        </TabPanel>
      </Tabs>
      {hasRun && !isExplained && (
        <div className="run-pane__step">
          <SectionBoundary name="caption">
            {caption}
            <StateChanges />
          </SectionBoundary>
        </div>
      )}
      {hasRun && <div className="run-pane__playback">{playback}</div>}
    </section>
  );
}
