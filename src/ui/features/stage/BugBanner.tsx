/** The banner above the cluster view that marks a run whose algorithm has a deliberate bug. */
import { Bug } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { whatIfTexts } from '../../../i18n/en/simulate/whatIf';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { useApp, useGuide } from '../../state/context/appContext';
import './bugBanner.css';

registerUiTranslations(whatIfTexts);

/** The row above the cluster view. In a presentation, it is larger and shows its buttons only on hover or focus. */
export function Banner({ children }: { readonly children: ReactNode }): ReactNode {
  const present = useGuide(({ isProjected }) => isProjected);
  return (
    <div className="row bug-banner" role="note" data-present={present}>
      {children}
    </div>
  );
}

/** `children` are the banner's buttons. Renders nothing for a correct algorithm. */
export function BugBanner({ children }: { readonly children?: ReactNode }): ReactNode {
  const { t } = useTranslation();
  const { bug } = useApp().session.algorithm;
  if (bug === undefined) return null;
  return (
    <Banner>
      <Bug size={18} aria-hidden />
      <p data-tip={bug.explanation}>
        <b>{t('whatIf.banner')}</b> {bug.question}
      </p>
      {children}
    </Banner>
  );
}
