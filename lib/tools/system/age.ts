/** How long ago something happened, in the unit that a person would choose: `3 days ago`. */
export function formatAge(milliseconds: number): string {
  const minutes = Math.trunc(milliseconds / 60_000);
  if (minutes < 0) return "ahead of this machine's clock";
  if (minutes < 120) return `${minutes} ${minutes === 1 ? 'minute' : 'minutes'} ago`;
  const hours = Math.trunc(minutes / 60);
  return hours < 48 ? `${hours} hours ago` : `${Math.trunc(hours / 24)} days ago`;
}
