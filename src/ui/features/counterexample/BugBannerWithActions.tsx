/** The main page's bug banner, with buttons to compare the run and to switch the bug off. */
import { Columns2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { Button } from '../../components/Button';
import { closeDialogAndFocusCaption } from '../../state/actions/closeDialog';
import { useApp, useGuide } from '../../state/context/appContext';
import { BugBanner } from '../stage/BugBanner';
import { compareWithCorrectAlgorithm, reopenWithBug } from './bugActions';

/** `children` are more buttons. */
export function BugBannerWithActions({ children }: { readonly children?: ReactNode }): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  useStore(app.stores.player, (state) => state.opened);
  // A lesson decides which run is open.
  const isLesson = useGuide(({ ownsRun }) => ownsRun);
  if (isLesson) return <BugBanner />;
  return (
    <BugBanner>
      <div className="row row--tight bug-banner__actions">
        {children}
        <Button
          variant="outlined"
          icon={Columns2}
          iconSize={16}
          onPress={() => void compareWithCorrectAlgorithm(app).then(closeDialogAndFocusCaption)}
        >
          {t('whatIf.compare')}
        </Button>
        <Button
          variant="outlined"
          label={t('whatIf.switchOffLabel')}
          onPress={() => void reopenWithBug(app, null).then(closeDialogAndFocusCaption)}
        >
          {t('whatIf.switchOff')}
        </Button>
      </div>
    </BugBanner>
  );
}
