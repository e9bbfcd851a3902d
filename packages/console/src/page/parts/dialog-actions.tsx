export interface DialogActionsProps {
  readonly onClose: () => void;
  /** The label of the button that submits the form; `undefined` if there is nothing to submit. */
  readonly action?: string;
  readonly isDangerous?: boolean;
  readonly isDisabled?: boolean;
  /** How far the submitted job is, if the dialog stays open for it. */
  readonly state?: 'waiting' | 'running' | 'stopped' | 'done';
}

/** The buttons at the end of a dialog. */
export function DialogActions(props: DialogActionsProps) {
  const { onClose, action, isDangerous = false, isDisabled = false, state = 'waiting' } = props;
  const isWaiting = state === 'waiting';
  return (
    <div class="actions">
      <button type="button" onClick={onClose} disabled={state === 'running'}>
        {isWaiting ? 'Cancel' : 'Close'}
      </button>
      {isWaiting && action !== undefined && (
        <button type="submit" class={isDangerous ? 'danger' : 'primary'} disabled={isDisabled}>
          {action}
        </button>
      )}
    </div>
  );
}
