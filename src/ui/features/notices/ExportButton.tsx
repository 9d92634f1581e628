/** A button that saves a file, and shows a notice if that fails. */
import { Download } from 'lucide-react';
import type { ReactNode } from 'react';
import type { ButtonProps } from '../../components/Button';
import { Button } from '../../components/Button';
import { runExportAndReportErrors } from '../../state/actions/runExportAndReportErrors';

interface Props extends Pick<ButtonProps, 'label' | 'tip' | 'icon' | 'disabledReason'> {
  readonly save: () => void | Promise<void>;
}

export function ExportButton({ save, ...props }: Props): ReactNode {
  return (
    <Button
      variant="outlined"
      icon={Download}
      {...props}
      onPress={() => void runExportAndReportErrors(save)}
    >
      {props.label}
    </Button>
  );
}
