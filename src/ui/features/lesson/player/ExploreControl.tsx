/** Switches from the lesson's simplified layout to the full page. A button in the toolbar switches back. */
import { BookA, CircleQuestionMark, Ellipsis, Presentation, SlidersHorizontal } from 'lucide-react';
import type { ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../components/Button';
import { DropdownButton, MenuItem } from '../../../components/Menu';
import { isScormPackage } from '../../../lib/detectHosting';
import { usePageSize } from '../../../lib/usePageSize';
import { getPageAction } from '../../../state/actions/pageActions';
import type { App } from '../../../state/context/appContext';
import { useApp } from '../../../state/context/appContext';
import { useCanExplore as useCanAsk } from '../../../state/context/canExplore';
import { useComparison } from '../../../state/context/currentMode';
import { useLessonLayout } from '../../../state/context/lessonLayout';
import { pageStore } from '../../../state/stores/globalUiStore';
import { ActionButton } from '../../actions/ActionButton';
import { exploreScene } from '../control/lessonController';

function explore(app: App): void {
  flushSync(() => exploreScene(app));
  document.querySelector<HTMLElement>('.title-row__lesson')?.focus();
}

/** A comparison has no simplified layout to leave. */
function useCanExplore(): boolean {
  const [layout, comparison] = [useLessonLayout(), useComparison()];
  return layout === 'focused' && comparison === null;
}

export function ExploreButton(): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  if (!useCanExplore()) return null;
  return (
    <Button
      className="lesson__explore"
      icon={SlidersHorizontal}
      iconSize={16}
      onPress={() => explore(app)}
    >
      {t('lesson.explore')}
    </Button>
  );
}

/** In a short window, a menu holds the button and everything else that has no room. */
export function ExploreControl(): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const [{ width, height }, isOffered, canAsk] = [usePageSize(), useCanExplore(), useCanAsk()];
  if (!isOffered) return null;
  const whatIf = <ActionButton action="whatIf" className="lesson__what-if" showLabel />;
  if (height !== 'short')
    return (
      <>
        <ExploreButton />
        {width === 'phone' && canAsk && whatIf}
      </>
    );
  return (
    <DropdownButton
      className="lesson__more"
      label={t('title.more')}
      icon={Ellipsis}
      items={
        <>
          <MenuItem
            label={t('lesson.explore')}
            icon={SlidersHorizontal}
            onAction={() => explore(app)}
          />
          {!isScormPackage && (
            <MenuItem
              label={t('button.present')}
              icon={Presentation}
              onAction={() => getPageAction('present').go(app, '')}
            />
          )}
          <MenuItem
            label={t('legend.region')}
            icon={CircleQuestionMark}
            onAction={() => pageStore.setState({ dialog: 'legend' })}
          />
          <MenuItem
            label={t('button.glossary')}
            icon={BookA}
            onAction={() => pageStore.setState({ dialog: 'glossary' })}
          />
        </>
      }
    />
  );
}
