/**
 * The inspector beside the stage: four tabs, each with its own error boundary. On narrow screens it
 * is a bottom sheet with three heights.
 */
import { ChevronDown, ChevronUp, X } from 'lucide-react';
import type { ComponentType, ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { PanelId } from '../../../state/stores/runViewSettingsStore';
import { requestStepsFocus } from '../../../state/stores/stepsStore';
import { useApp, useGuide } from '../../../state/context/appContext';
import { KnowledgeText } from '../../stage/KnowledgeText';
import { TruthNote } from '../../notices/TruthNote';
import { LazyBoundary } from '../../../components/LazyBoundary';
import { ErrorBoundary } from '../../../components/ErrorBoundary';
import { Button } from '../../../components/Button';
import { TabList, TabPanel, Tabs } from '../../../components/Tabs';
import { registerUiTranslations } from '../../../../i18n/initTranslations';
import { detailsPanelTexts } from '../../../../i18n/en/detailsPanel';
import { PropertyChecksPanel } from './PropertyChecksPanel';
import { NodeDetailsPanel } from '../node/NodeDetailsPanel';
import { OverviewPanel } from '../overview/OverviewPanel';
import './panels.css';

registerUiTranslations(detailsPanelTexts);

const TABS: readonly { readonly id: PanelId; readonly Content?: () => ReactNode }[] = [
  { id: 'overview', Content: OverviewPanel },
  { id: 'steps' },
  { id: 'node', Content: NodeDetailsPanel },
  { id: 'checks', Content: PropertyChecksPanel },
];

/** A panel that replaces the inspector's tabs with its title and a button back to one of them. */
interface ModePanel {
  readonly titleKey: string;
  readonly back: PanelId;
  readonly Content: ComponentType;
}

/** Heights of the bottom sheet on narrow screens. One button cycles through them. */
const HEIGHTS = ['peek', 'half', 'full'] as const;

export function InspectorPanels(props: {
  readonly open: PanelId;
  readonly onClose: () => void;
  readonly Steps: ComponentType;
  /** The content of the panel that explains a violation. */
  readonly Violation: ComponentType;
}): ReactNode {
  const { open, onClose, Steps, Violation } = props;
  const { t } = useTranslation();
  const { stores } = useApp();
  const seenBy = useGuide((guide) => guide.seenBy);
  const [height, setHeight] = useState<number>(1);
  useEffect(() => {
    const page = document.documentElement;
    page.dataset['sheet'] = HEIGHTS[height] ?? 'half';
    return () => {
      delete page.dataset['sheet'];
    };
  }, [height]);
  const isTallest = height === HEIGHTS.length - 1;
  const show = (panel: PanelId): void => stores.view.setState({ panel });
  const mode: ModePanel | undefined =
    open === 'violation'
      ? { titleKey: 'checks.how', back: 'checks', Content: Violation }
      : undefined;
  const Tab = open === 'steps' ? Steps : TABS.find(({ id }) => id === open)?.Content;
  const Content = mode?.Content ?? Tab ?? OverviewPanel;
  const tabs = TABS.map(({ id }) => ({ id, label: t(`panel.${id}`) }));
  const note = seenBy === undefined && <TruthNote />;
  const head = (
    <div className="panel__head">
      <h2 className={mode ? 'panel__title' : 'visually-hidden'}>
        {t(mode?.titleKey ?? 'app.panels')}
      </h2>
      {mode && <Button onPress={() => show(mode.back)}>{t(`panel.${mode.back}`)}</Button>}
      {!mode && (
        <TabList
          label={t('app.panels')}
          tabs={tabs}
          onPointerPress={(id) => id === 'steps' && requestStepsFocus(stores.steps)}
        />
      )}
      <span className="panel__sizes">
        <Button
          label={t(isTallest ? 'panel.shorter' : 'panel.taller')}
          icon={isTallest ? ChevronDown : ChevronUp}
          onPress={() => setHeight(isTallest ? 0 : height + 1)}
        />
      </span>
      <Button label={t('panel.close')} icon={X} iconSize={18} onPress={onClose} />
    </div>
  );
  const body = (
    <ErrorBoundary
      fallback={(retry) => (
        <div className="panel__failed" role="alert">
          <p>{t('panel.broken')}</p>
          <Button variant="outlined" onPress={retry}>
            {t('panel.again')}
          </Button>
        </div>
      )}
    >
      <LazyBoundary fallback={<p className="panel__loading">{t('panel.loading')}</p>}>
        {seenBy === undefined ? <Content /> : <KnowledgeText node={seenBy} />}
      </LazyBoundary>
    </ErrorBoundary>
  );
  const bodyClass = `panel__body panel__body--${open}`;
  if (mode) {
    return (
      <>
        {note}
        {head}
        <div key={open} className={bodyClass} data-scrolls>
          {body}
        </div>
      </>
    );
  }
  return (
    <Tabs selected={open} onSelect={show}>
      {note}
      {head}
      <TabPanel id={open} className={bodyClass}>
        {body}
      </TabPanel>
    </Tabs>
  );
}
