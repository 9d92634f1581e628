/**
 * Shows a program that came in a link, file or lesson, and asks whether to run it. The dialog has its own React root,
 * because a link is opened before the page is rendered.
 */
import type { ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { useTranslation } from 'react-i18next';
import { Heading } from 'react-aria-components';
import { programConsentTexts } from '../../../i18n/en/code/programConsent';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import type { ButtonVariant } from '../../components/Button';
import { Button } from '../../components/Button';
import { Dialog } from '../../components/Dialog';
import { openInProgramEditor } from '../../pages/code/layout/programEditorLauncher';
import type { App } from '../../state/context/appContext';
import './consentDialog.css';

registerUiTranslations(programConsentTexts);

type Answer = 'run' | 'edit' | 'cancel';

interface Props {
  readonly source: string;
  readonly onAnswer: (answer: Answer) => void;
}

function ConsentDialog({ source, onAnswer }: Props): ReactNode {
  const { t } = useTranslation();
  const renderButton = (answer: Answer, variant: ButtonVariant): ReactNode => (
    <Button variant={variant} onPress={() => onAnswer(answer)}>
      {t(`consent.${answer}`)}
    </Button>
  );
  return (
    <Dialog className="consent" isDismissable={false} onClose={() => onAnswer('cancel')}>
      <Heading slot="title">{t('consent.title')}</Heading>
      <p>{t('consent.intro')}</p>
      <pre translate="no" tabIndex={0} role="region" aria-label={t('consent.code')}>
        {source}
      </pre>
      <div className="row">
        {renderButton('run', 'primary')}
        {renderButton('edit', 'outlined')}
        {renderButton('cancel', 'outlined')}
      </div>
    </Dialog>
  );
}

/** Resolves to true if the user chooses to run the program. */
export async function askForConsent(app: App, source: string): Promise<boolean> {
  const root = createRoot(document.createElement('div'));
  const listeners = new AbortController();
  const answer = await new Promise<Answer>((resolve) => {
    root.render(<ConsentDialog source={source} onAnswer={resolve} />);
    const cancelOnNavigation = (): void => {
      // While the page is starting, nothing else listens for a new link.
      if (document.querySelector('main') !== null) resolve('cancel');
      else window.location.reload();
    };
    window.addEventListener('hashchange', cancelOnNavigation, { signal: listeners.signal });
  });
  listeners.abort();
  root.unmount();
  if (answer === 'edit') openInProgramEditor(app, source);
  return answer === 'run';
}
