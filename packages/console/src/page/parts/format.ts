export { formatBytes, formatCount, formatDuration, formatMs, formatTime, hexId, plural } from '@quorate/diagnosis';
