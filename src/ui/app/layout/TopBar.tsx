/** The bar above every page: the four pages, the open scenario's name, Search, Help and the theme. */
import {
  CircleQuestionMark,
  CirclePlay,
  Code,
  Ellipsis,
  GraduationCap,
  Moon,
  Presentation,
} from 'lucide-react';
import type { LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { CrownIcon } from '../../components/CrownIcon';
import { PageLink } from '../../components/PageLink';
import { ActionButton } from '../../features/actions/ActionButton';
import { MenuButton } from '../../features/menus/MenuButton';
import { getActionShortcut } from '../../state/actions/pageActions';
import { useApp } from '../../state/context/appContext';
import { useCurrentPage } from '../../state/context/currentMode';
import type { PageId } from '../../state/modes/modeTransitions';
import { ScenarioTitle } from './ScenarioTitle';
import { pageStore } from '../../state/stores/globalUiStore';
import type { Route } from '../../lib/route';

const PAGES: readonly (readonly [PageId, LucideIcon, Route])[] = [
  ['simulate', CirclePlay, { kind: 'start' }],
  ['learn', GraduationCap, { kind: 'index', view: 'learn' }],
  ['code', Code, { kind: 'code' }],
  ['teach', Presentation, { kind: 'index', view: 'teach' }],
];

export function TopBar({ showsTitle }: { readonly showsTitle: boolean }): ReactNode {
  const { t } = useTranslation();
  const { modes } = useApp();
  const current = useCurrentPage();
  const showsRun = useStore(
    pageStore,
    ({ index, loadError }) => index === null && loadError === null,
  );
  return (
    <header className="top-bar">
      <p className="top-bar__brand">
        <CrownIcon />
        <span>
          {t('app.name')} <small>{t('app.subject')}</small>
        </span>
      </p>
      <nav aria-label={t('app.pages')}>
        {PAGES.map(([page, Icon, route]) => (
          <PageLink
            key={page}
            to={route}
            aria-current={page === current ? 'page' : undefined}
            onFollow={() => void modes.showPage(page)}
          >
            <Icon size={20} aria-hidden />
            {t(`page.${page}`)}
          </PageLink>
        ))}
      </nav>
      <div className="top-bar__title">{showsTitle && <ScenarioTitle />}</div>
      {showsRun && <ActionButton action="share" className="top-bar__share" iconSize={18} />}
      <ActionButton action="palette" className="top-bar__search" iconSize={18}>
        <span>{t('button.palette')}</span>
        <kbd aria-hidden>{getActionShortcut('palette').shown}</kbd>
      </ActionButton>
      <MenuButton menu="help" label={t('title.help')} icon={CircleQuestionMark} />
      <MenuButton menu="view" className="top-bar__wide" label={t('title.view')} icon={Moon} />
      <MenuButton menu="more" className="top-bar__more" label={t('title.more')} icon={Ellipsis} />
    </header>
  );
}
