/** The items of the top bar's menus: Help, the theme, and More options, which has what the bars do not show. */
import type { TFunction } from 'i18next';
import {
  BookA,
  BookText,
  ChartScatter,
  CircleQuestionMark,
  GalleryThumbnails,
  Gauge,
  Info,
  Moon,
  SlidersHorizontal,
  Zap,
} from 'lucide-react';
import type { LucideIcon } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { MenuSection, Submenu } from '../../components/Menu';
import type { PageActionId } from '../../state/actions/pageActions';
import { isStepsOpen } from '../../state/actions/stepsActions';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { isRunHidden, useComparison } from '../../state/context/currentMode';
import { pageStore } from '../../state/stores/globalUiStore';
import { isShownInBar } from './isShownInBar';
import { PageActionMenuItem, PageMenuChoices, PageMenuItem } from './pageMenuItems';
import { AnalyzeMenuItems, FaultMenuItems } from './RunMenuItems';
import { SpeedMenuItems } from './SpeedMenuItems';

/** Removes the items that a bar shows. Each item's key is the key of its label. */
function omitShown(t: TFunction, items: readonly (ReactElement | false)[]): ReactNode[] {
  return items.filter((item) => item && !isShownInBar(t(item.key!)));
}

const renderAction = (action: PageActionId, icon?: LucideIcon): ReactElement => (
  <PageActionMenuItem key={`button.${action}`} action={action} {...(icon && { icon })} />
);

const renderSubmenu = (
  t: TFunction,
  labelKey: string,
  icon: LucideIcon,
  items: ReactNode,
): ReactElement => (
  <Submenu key={labelKey} label={t(labelKey)} icon={icon}>
    {items}
  </Submenu>
);

export function MoreMenuItems(): ReactNode {
  const { t } = useTranslation();
  const showsRun = !isRunHidden(useApp()) && pageStore.getState().loadError === null;
  const pageItems = omitShown(t, [
    renderAction('lessons'),
    renderAction('palette'),
    renderSubmenu(t, 'title.view', Moon, <ViewMenuItems />),
  ]);
  return (
    <>
      {showsRun && <RunItems />}
      {pageItems.length > 0 && <MenuSection label={t('menus.page')}>{pageItems}</MenuSection>}
    </>
  );
}

function RunItems(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const isCompared = useComparison() !== null;
  return (
    <MenuSection label={t('menus.run')}>
      {omitShown(t, [
        renderAction('share'),
        renderAction('undo'),
        renderAction('redo'),
        renderAction('scenarios'),
        renderAction('setup'),
        renderAction('whatIf', SlidersHorizontal),
        renderSubmenu(t, 'title.analyze', ChartScatter, <AnalyzeMenuItems />),
        isCompared
          ? renderSubmenu(t, 'faults.more', Zap, <FaultMenuItems />)
          : !isStepsOpen(app) && renderAction('steps'),
        renderSubmenu(t, 'pace.group', Gauge, <SpeedMenuItems />),
        renderAction('slides', GalleryThumbnails),
        renderAction('present'),
        renderAction('toLesson'),
      ])}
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
