// Numbers and outside text as the page shows them. Pure.

/**
 * Shows control characters, and those that turn the direction of text, as their escapes.
 * @param {string} text
 */
export function printable(text) {
  // eslint-disable-next-line no-control-regex
  return text.replace(/[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u202a-\u202e\u2066-\u2069]/g, (sign) => {
    const code = sign.charCodeAt(0);
    return code < 0x100 ? '\\x' + code.toString(16).padStart(2, '0') : '\\u' + code.toString(16);
  });
}

/**
 * Leaves out the middle: generated names differ at their end.
 * @param {string} name
 * @param {number} most
 */
export function shortened(name, most) {
  const tail = Math.min(6, most >> 1);
  return name.length <= most ? name : name.slice(0, most - tail - 1) + '…' + name.slice(-tail);
}

/**
 * @param {number} count
 * @param {string} noun
 */
export function counted(count, noun) {
  return (count < 1000 ? count : count.toLocaleString('en')) + ' ' + noun + (count === 1 ? '' : 's');
}

/**
 * Not "250m": beside "4", that looks like more.
 * @param {number} thousandths
 */
export function cpuText(thousandths) {
  return String(thousandths / 1000);
}

/** @param {number} bytes */
export function memoryText(bytes) {
  if (bytes === 0) return '0';
  return bytes >= 2 ** 30 ? Number((bytes / 2 ** 30).toFixed(1)) + 'Gi' : Math.ceil(bytes / 2 ** 20) + 'Mi';
}

/** @param {number} microseconds */
export function spanText(microseconds) {
  const seconds = Math.max(0, microseconds) / 1e6;
  if (seconds < 1) return Math.round(seconds * 1000) + ' ms';
  if (seconds < 120) return seconds.toFixed(1) + ' s';
  return Math.floor(seconds / 60) + ' min ' + Math.floor(seconds % 60) + ' s';
}

/**
 * Rounded for a reader: "5 s", "2 min 40 s", "1 h 1 min".
 * @param {number} seconds
 * @param {boolean} [hasTenths] below a minute
 */
export function lengthText(seconds, hasTenths) {
  const whole = Math.round(seconds);
  if (whole < 60) return (hasTenths ? seconds.toFixed(1) : whole) + ' s';
  const [large, small, units] =
    whole < 3600 ? [whole / 60, whole % 60, ['min', 's']] : [whole / 3600, (whole % 3600) / 60, ['h', 'min']];
  return `${Math.floor(large)} ${units[0]}` + (small < 1 ? '' : ` ${Math.floor(small)} ${units[1]}`);
}

/**
 * "replicaset" -> "ReplicaSet", "node-lifecycle" -> "node lifecycle"
 * @param {string} name
 */
export function controllerName(name) {
  const kinds = [
    'Deployment',
    'ReplicaSet',
    'StatefulSet',
    'DaemonSet',
    'Job',
    'CronJob',
    'EndpointSlice',
    'Namespace',
  ];
  return kinds.find((kind) => kind.toLowerCase() === name) ?? name.replaceAll('-', ' ');
}
