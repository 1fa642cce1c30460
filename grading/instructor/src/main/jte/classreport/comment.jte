@import gossipkit.grading.instructor.cohort.Comments

@param Comments.Field field
@param String label

<label class="comment">${label}<textarea rows="2" autocomplete="off" data-check="${field.key()}">${field.text()}</textarea></label>
