/** The left pane of the Code page: the task, its tests, and help. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { SectionBoundary } from '../../../components/ErrorBoundary';
import { TabList, TabPanel, Tabs } from '../../../components/Tabs';
import { ApiReference } from './ApiReference';
import { codeLayoutStore, showInstructions } from '../actions/codeLayoutStore';
import { TaskTab } from './TaskTab';
import { TestsTab } from './TestsTab';
import { TutorialTab } from './TutorialTab';
import './instructions.css';

const TABS = { task: TaskTab, tests: TestsTab, api: ApiReference, tutorial: TutorialTab } as const;

export function InstructionsPane(): ReactNode {
  const { t } = useTranslation();
  const selected = useStore(codeLayoutStore).instructionsTab;
  const label = t('editor.pane.instructions');
  const tabs = Object.keys(TABS).map((id) => ({ id, label: t(`editor.tab.${id}`) }));
  const Content = TABS[selected];
  return (
    <section className="code-pane instructions" aria-label={label}>
      <h2 className="visually-hidden">{label}</h2>
      <Tabs selected={selected} onSelect={showInstructions}>
        <div className="code-pane__head">
          <TabList label={label} tabs={tabs} />
        </div>
        <TabPanel id={selected} className="code-pane__body">
          <SectionBoundary name="panel">
            <Content />
          </SectionBoundary>
        </TabPanel>
      </Tabs>
    </section>
  );
}
