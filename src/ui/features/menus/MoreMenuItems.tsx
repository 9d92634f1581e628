/** The items of the More menu. On narrow pages it also has the controls that the page hides. */
import {
  BookA,
  ChartGantt,
  CircleQuestionMark,
  Eye,
  FastForward,
  Gauge,
  Hash,
  Info,
  MousePointer2,
  PencilLine,
  RotateCcw,
  Wrench,
  ZoomIn,
} from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { MenuSection, Submenu } from '../../components/Menu';
import { getPageWidthAdjustedForTextSize } from '../../lib/pageWidth';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { useComparison } from '../../state/context/currentMode';
import { pageStore } from '../../state/stores/globalUiStore';
import { PageActionMenuItem, PageMenuChoices, PageMenuItem } from './pageMenuItems';
import { SpeedMenuItems } from './SpeedMenuItems';
import { ToolsMenuItems } from './ToolsMenuItems';
import { hasRounds } from '../../../narration/rounds';

/** Below this width the header hides most buttons. Must match the breakpoint in the stylesheets. */
const COLLAPSED_HEADER_PX = 980;

export function MoreMenuItems(): ReactNode {
  const { t } = useTranslation();
  const { stores } = useApp();
  const isCompared = useComparison() !== null;
  const isCollapsed = isCompared || getPageWidthAdjustedForTextSize() < COLLAPSED_HEADER_PX;
  return (
    <>
      {isCollapsed && (
        <MenuSection label={t('menus.explore')}>
          <PageActionMenuItem action="scenarios" />
          <PageActionMenuItem action="exercise" icon={PencilLine} />
          {!isCompared && (
            <PageMenuItem
              label={t('timeline.tab')}
              icon={ChartGantt}
              onAction={() => stores.view.setState({ timeline: true, timelineByKey: false })}
            />
          )}
          <Submenu label={t('tools.group')} icon={Wrench}>
            <ToolsMenuItems />
          </Submenu>
        </MenuSection>
      )}
      <MenuSection label={t('menus.run')}>
        {isCollapsed && <PageActionMenuItem action="share" />}
        <PageActionMenuItem action="undo" />
        <PageActionMenuItem action="redo" />
        {isCollapsed && <PageActionMenuItem action="setup" />}
        <PageMenuItem
          label={t('menus.cluster')}
          icon={Hash}
          onAction={() => pageStore.setState({ dialog: 'cluster' })}
        />
        {!isCollapsed && <PageActionMenuItem action="newSeed" />}
        <Submenu label={t('time.controls')} icon={FastForward}>
          <PlaybackItems />
        </Submenu>
        {isCollapsed && (
          <Submenu label={t('pace.group')} icon={Gauge}>
            <SpeedMenuItems />
          </Submenu>
        )}
      </MenuSection>
      <MenuSection label={t('menus.page')}>
        <Submenu label={t('menus.view')} icon={Eye}>
          <ViewItems />
        </Submenu>
        <Submenu label={t('menus.selection')} icon={MousePointer2}>
          <PageActionMenuItem action="zoom" icon={ZoomIn} />
          <PageActionMenuItem action="move" />
          <PageActionMenuItem action="message" />
        </Submenu>
        {isCollapsed && (
          <Submenu label={t('menus.help')} icon={CircleQuestionMark}>
            <HelpItems />
          </Submenu>
        )}
      </MenuSection>
      {!isCollapsed && (
        <MenuSection label={t('menus.help')}>
          <HelpItems />
        </MenuSection>
      )}
    </>
  );
}

function PlaybackItems(): ReactNode {
  const { t } = useTranslation();
  // The menu offers the kind of step that the playback bar does not.
  const step = hasRounds(useApp().session) ? 'event' : 'story';
  return (
    <>
      <MenuSection label={t('menus.goTo')}>
        <PageActionMenuItem action="nextLeader" />
        <PageActionMenuItem action="replay" icon={RotateCcw} />
        <PageActionMenuItem action={`${step}Back`} />
        <PageActionMenuItem action={`${step}Forward`} />
        <PageActionMenuItem action="toStart" />
        <PageActionMenuItem action="toEnd" />
        <PageActionMenuItem action="goTo" />
      </MenuSection>
      <MenuSection label={t('menus.loop')}>
        <PageActionMenuItem action="loopFrom" />
        <PageActionMenuItem action="loopTo" />
      </MenuSection>
    </>
  );
}

function ViewItems(): ReactNode {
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

function HelpItems(): ReactNode {
  const { t } = useTranslation();
  return (
    <>
      <PageActionMenuItem action="learn" />
      <PageActionMenuItem action="glossary" icon={BookA} />
      <PageMenuItem
        label={t('menus.legend')}
        icon={CircleQuestionMark}
        onAction={() => pageStore.setState({ dialog: 'legend' })}
      />
      <PageActionMenuItem action="keys" />
      <PageActionMenuItem action="palette" />
      <PageMenuItem
        label={t('menus.about')}
        icon={Info}
        onAction={() => pageStore.setState({ dialog: 'conclave' })}
      />
    </>
  );
}
