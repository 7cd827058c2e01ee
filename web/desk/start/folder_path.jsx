import { CopyButton } from '../components/button.jsx';

/**
 * A folder's path with a Copy button. Each name is isolated: otherwise two Arabic names in a row would swap places.
 * @param {{name: string, path: string}} props
 */
export const FolderPath = ({ name, path }) => (
  <div class="row">
    <code class="start-path" dir="ltr" data-path={name}>
      {path.split(/([\\/])/).map((part, at) => (
        <bdi key={at}>{part}</bdi>
      ))}
    </code>
    <CopyButton name={name} text={path} />
  </div>
);
