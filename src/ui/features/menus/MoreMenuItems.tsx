/** The items of the top bar's menus: Help, the theme, and More options, which has what a narrow page hides. */
import {
  BookA,
  BookText,
  Bug,
  ChartScatter,
  CircleQuestionMark,
  GalleryThumbnails,
  Gauge,
  Info,
  Moon,
  Zap,
} from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { MenuSection, Submenu } from '../../components/Menu';
import { isStepsOpen } from '../../state/actions/stepsActions';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { isRunHidden, useComparison } from '../../state/context/currentMode';
import { pageStore } from '../../state/stores/globalUiStore';
import { PageActionMenuItem, PageMenuChoices, PageMenuItem } from './pageMenuItems';
import { AnalyzeMenuItems, FaultMenuItems } from './RunMenuItems';
import { SpeedMenuItems } from './SpeedMenuItems';

export function MoreMenuItems(): ReactNode {
  const { t } = useTranslation();
  const showsRun = !isRunHidden(useApp()) && pageStore.getState().loadError === null;
  return (
    <>
      {showsRun && <RunItems />}
      <MenuSection label={t('menus.page')}>
        <PageActionMenuItem action="lessons" />
        <PageActionMenuItem action="palette" />
        <Submenu label={t('title.view')} icon={Moon}>
          <ViewMenuItems />
        </Submenu>
      </MenuSection>
    </>
  );
}

function RunItems(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const isCompared = useComparison() !== null;
  return (
    <MenuSection label={t('menus.run')}>
      <PageActionMenuItem action="share" />
      <PageActionMenuItem action="undo" />
      <PageActionMenuItem action="redo" />
      <PageActionMenuItem action="scenarios" />
      <PageActionMenuItem action="setup" />
      <PageActionMenuItem action="whatIf" icon={Bug} />
      <Submenu label={t('title.analyze')} icon={ChartScatter}>
        <AnalyzeMenuItems />
      </Submenu>
      {isCompared ? (
        <Submenu label={t('faults.more')} icon={Zap}>
          <FaultMenuItems />
        </Submenu>
      ) : (
        !isStepsOpen(app) && <PageActionMenuItem action="steps" />
      )}
      <Submenu label={t('pace.group')} icon={Gauge}>
        <SpeedMenuItems />
      </Submenu>
      <PageActionMenuItem action="slides" icon={GalleryThumbnails} />
      <PageActionMenuItem action="present" />
      <PageActionMenuItem action="toLesson" />
    </MenuSection>
  );
}

export function ViewMenuItems(): ReactNode {
  const { t } = useTranslation();
  const { session, frames, stores } = useApp();
  const theme = useStore(pageStore, (state) => state.theme);
  const plainLabels = useStore(pageStore, (state) => state.plainLabels);
  const messages = useStore(stores.view, (state) => state.messages);
  useSessionTick();
  return (
    <>
      <PageMenuChoices
        label={t('menus.theme')}
        choices={[
          { id: 'paper', label: t('menus.theme.light') },
          { id: 'night', label: t('menus.theme.dark') },
          { id: 'system', label: t('menus.theme.system') },
        ]}
        selected={theme}
        onSelect={(id) => pageStore.setState({ theme: id })}
      />
      <PageMenuChoices
        label={t('menus.messages', { count: session.flights().length })}
        choices={[
          { id: 'focus', label: t('menus.messages.focus') },
          { id: 'all', label: t('menus.messages.all') },
        ]}
        selected={messages}
        onSelect={(id) => {
          stores.view.setState({ messages: id });
          frames.invalidate();
        }}
      />
      <PageMenuChoices
        label={t('menus.labels')}
        choices={[
          { id: 'real', label: t('menus.labels.real') },
          { id: 'plain', label: t('button.plainLabels') },
        ]}
        selected={plainLabels ? 'plain' : 'real'}
        onSelect={(id) => pageStore.setState({ plainLabels: id === 'plain' })}
      />
    </>
  );
}

export function HelpMenuItems(): ReactNode {
  const { t } = useTranslation();
  return (
    <>
      <PageActionMenuItem action="learn" />
      <PageActionMenuItem action="manual" icon={BookText} />
      <PageActionMenuItem action="glossary" icon={BookA} />
      <PageMenuItem
        label={t('menus.legend')}
        icon={CircleQuestionMark}
        onAction={() => pageStore.setState({ dialog: 'legend' })}
      />
      <PageActionMenuItem action="keys" />
      <PageMenuItem
        label={t('menus.about')}
        icon={Info}
        onAction={() => pageStore.setState({ dialog: 'conclave' })}
      />
    </>
  );
}
