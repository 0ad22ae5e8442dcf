/** German sentences for the events of OTP's supervisors and applications. */

import type { Translation } from "../../../engine/world/messages.ts";

export const OTP_MESSAGES: Translation["events"] = {
  "otp.child_started": {
    novice: "Auf {node} startet {supervisor} {id} und überwacht den Prozess.",
    operator: "Auf {node} hat Supervisor {supervisor} den Kindprozess {id} gestartet.",
  },
  "otp.child_start_failed": {
    novice: "Auf {node} ließ sich {id} nicht starten.",
    operator: "Auf {node} ließ sich {id} nicht starten: {reason}.",
  },
  "otp.child_terminated": {
    novice: "Auf {node} wurde {id} beendet; der Supervisor {supervisor} entscheidet über den Neustart.",
    operator: "Auf {node} endete Kindprozess {id} von Supervisor {supervisor} mit {reason}.",
  },
  "otp.child_restarted": {
    novice: "{id} auf {node} wurde beendet; der Supervisor {supervisor} hat ihn neu gestartet.",
    operator: "Auf {node} endete {id} mit {reason}; Supervisor {supervisor} hat ihn neu gestartet.",
  },
  "otp.restart_delayed": {
    novice:
      "{id} auf {node} scheitert immer wieder, darum wartet {supervisor} {delayUs} bis zum nächsten Versuch.",
    operator:
      "Auf {node} wartet Supervisor {supervisor} {delayUs}, bevor er {id} neu startet[, nach {failures:Fehler|Fehlern} in Folge].",
  },
  "otp.restart_intensity_reached": {
    novice: "Auf {node} stürzen Prozesse öfter ab, als {supervisor} sie neu starten darf: Er gibt auf.",
    operator:
      "Auf {node} hat Supervisor {supervisor} seine Restart-Intensität ({intensity} in {period} s) überschritten und gibt auf.",
  },
  "otp.auto_shutdown": {
    novice: "Auf {node} ist {id} fertig, und damit hat {supervisor} nichts mehr zu tun: Auch er endet.",
    operator:
      "Auf {node} beendet der Exit des signifikanten Kindprozesses {id} Supervisor {supervisor} (auto_shutdown).",
  },
  "otp.supervisor_gave_up": {
    novice:
      "Auf {node} wurde {supervisor} mit allen Kindprozessen beendet; jetzt entscheidet der übergeordnete Supervisor.",
    operator: "Auf {node} endete Supervisor {supervisor}; jetzt entscheidet sein eigener Supervisor.",
  },
  "otp.application_stopped": {
    novice: "Auf {node} wurde die ganze Anwendung {name} beendet.",
    operator: "Auf {node} endete Anwendung {name}: {reason}.",
  },
};
